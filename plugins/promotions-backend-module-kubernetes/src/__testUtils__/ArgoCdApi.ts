import { sendRequest } from '@promotions/backstage-plugin-promotions-node/internal';
import { NO_NETWORK_SETTINGS, setEnvironment } from '@promotions/testkit/net';
import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { Cluster, Kind } from '../cluster';
import { ControlPlane } from './ControlPlane';
import { argoCdAccount, argoCdRole } from './manual';
import { until } from './until';

export const CONFIG_MAPS: Kind = { apiVersion: 'v1', plural: 'configmaps' };
export const SECRETS: Kind = { apiVersion: 'v1', plural: 'secrets' };

/** The password of every account that can log in. */
export const PASSWORD = 'the-password-of-argo-cd';

/** They have the manual's role for reading. */
const READERS = ['reader', 'portal'];
const LOGINS = [...READERS, 'nobody', 'team'];

/**
 * The real API server with TLS, a path prefix, and the manual's account `promotions`.
 * The process trusts its certificate until `stop`.
 */
export class ArgoCdApi {
  readonly tokens = { promotions: '', reader: '', nobody: '', team: '' };
  readonly stop: () => void;

  constructor(
    readonly url: string,
    plane: ControlPlane,
  ) {
    this.stop = setEnvironment({
      ...NO_NETWORK_SETTINGS,
      NODE_EXTRA_CA_CERTS: plane.certificateFile,
    });
  }

  /** Call it before the server starts. */
  static async configure(cluster: Cluster, { key, cert }: ControlPlane['tls']) {
    const args = ['account', 'bcrypt', '--password', PASSWORD];
    const hash = (await promisify(execFile)('argocd', args)).stdout.trim();
    const perAccount = (suffix: string, value: string) =>
      Object.fromEntries(
        LOGINS.map(name => [`accounts.${name}${suffix}`, value]),
      );
    await cluster.patch(CONFIG_MAPS, argoCdAccount.metadata.name, {
      data: {
        ...argoCdAccount.data,
        ...perAccount('', 'login, apiKey'),
        'application.sync.requireOverridePrivilegeForRevisionSync': 'true',
      },
    });
    await cluster.patch(SECRETS, 'argocd-secret', {
      stringData: {
        ...perAccount('.password', hash),
        'admin.password': hash,
        'tls.key': `${key}`,
        'tls.crt': `${cert}`,
      },
    });
    const [reading] = Object.values<string>(argoCdRole.data)[0].split('\n');
    const policy = READERS.map(name => reading.replace('promotions', name));
    policy.push('p, team, applications, get, default/shop, allow');
    await cluster.create(CONFIG_MAPS, {
      ...argoCdRole,
      data: { ...argoCdRole.data, 'policy.csv': policy.join('\n') },
    });
  }

  async createTokens(): Promise<void> {
    const admin = await until(() => this.logIn('admin').catch(() => undefined));
    for (const name of ['promotions', 'reader', 'nobody', 'team'] as const) {
      const { body } = await this.request(admin, `/account/${name}/token`, {});
      this.tokens[name] = body.token;
      await until(
        async () =>
          (await this.request(body.token, '/applications')).status === 200,
      );
    }
  }

  async logIn(username: string): Promise<string | undefined> {
    const { body } = await this.request('', '/session', {
      username,
      password: PASSWORD,
    });
    return body.token;
  }

  /** Sends a request without the module's client. With a body, it is a POST. */
  async request(token: string, path: string, body?: object) {
    const response = await sendRequest({
      url: new URL(`${this.url}/api/v1${path}`),
      method: body ? 'POST' : 'GET',
      headers: {
        'content-type': 'application/json',
        ...(token && { authorization: `Bearer ${token}` }),
      },
      body: body && JSON.stringify(body),
      signal: AbortSignal.timeout(60_000),
      maxBytes: Infinity,
    });
    return { status: response.status, body: JSON.parse(response.body) };
  }
}
