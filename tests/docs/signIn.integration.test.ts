import { authServiceFactory } from '@backstage/backend-defaults/auth';
import { httpAuthServiceFactory } from '@backstage/backend-defaults/httpAuth';
import { userInfoServiceFactory } from '@backstage/backend-defaults/userInfo';
import authPlugin from '@backstage/plugin-auth-backend';
import { PromotionsClient } from '@promotions/backstage-plugin-promotions-common';
import {
  discoveringDocument,
  RunningBackend,
  startBackend,
} from '@promotions/testkit/backend';
import { NO_NETWORK_SETTINGS, setEnvironment } from '@promotions/testkit/net';
import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { promisify } from 'node:util';
import { parse } from 'yaml';
import { demoAuthModule } from '../../packages/backend/src/demoAuth';
import { runCli } from '../../packages/cli/src/__testUtils__/runCli';
import { blocksOf } from '../installation/manual';
import { ROOT } from './lib/pages';

/* Follows "Sign in" with Backstage's real command line and auth plugin. */

const PAGE = 'docs/reference/cli.md';
const RITA = 'user:default/rita';
const [login, useToken] = blocksOf(PAGE, 'Sign in', 'sh');
const [settings] = blocksOf(PAGE, 'Sign in', 'yaml');

const stopPrograms = new AbortController();
let restoreEnvironment: () => void;
let home: string;
let backend: RunningBackend;

beforeAll(async () => {
  // Otherwise, the auth plugin requires HTTPS.
  restoreEnvironment = setEnvironment({ NODE_ENV: 'development' });
  home = await mkdtemp(path.join(tmpdir(), 'sign-in-'));
  backend = await startBackend({
    features: [
      authPlugin,
      demoAuthModule,
      authServiceFactory,
      httpAuthServiceFactory,
      userInfoServiceFactory,
    ],
    documents: { podinfo: discoveringDocument('podinfo', {}) },
    entities: [
      {
        apiVersion: 'backstage.io/v1alpha1',
        kind: 'User',
        metadata: { name: 'rita', namespace: 'default' },
      },
    ],
    config: {
      auth: { ...parse(settings).auth, providers: { demo: {} } },
      demo: { enabled: true, users: [{ ref: RITA, name: 'Rita' }] },
    },
  });
}, 60_000);

afterAll(async () => {
  stopPrograms.abort();
  restoreEnvironment();
  await backend?.stop();
  await rm(home, { recursive: true, force: true });
});

/** Runs a script of the page against the backend, without Yarn. */
function shell(script: string) {
  const local = script
    .replaceAll('https://backstage.example.com', backend.baseUrl)
    .replaceAll('yarn ', 'exec node_modules/.bin/');
  return promisify(execFile)('sh', ['-c', local], {
    cwd: ROOT,
    signal: stopPrograms.signal,
    env: {
      ...process.env,
      ...NO_NETWORK_SETTINGS,
      XDG_CONFIG_HOME: home,
      XDG_DATA_HOME: home,
    },
  });
}

/** Makes the requests of a browser in which Rita signs in and approves. */
async function approveInBrowser(url: string): Promise<string> {
  const auth = `${backend.baseUrl}/api/auth`;
  const signIn = await fetch(`${auth}/demo/refresh`, {
    headers: { 'x-demo-user': RITA },
  });
  const { token } = (await signIn.json()).backstageIdentity;
  const page = await fetch(url, { redirect: 'manual' });
  const session = path.posix.basename(page.headers.get('location')!);
  const approval = await fetch(`${auth}/v1/sessions/${session}/approve`, {
    method: 'POST',
    headers: { authorization: `Bearer ${token}` },
  });
  await fetch((await approval.json()).redirectUrl);
  return token;
}

it('promotes as the user who has signed in with backstage-cli', async () => {
  const loggedIn = shell(`${login} --noBrowser`);
  const prompt = await Promise.race([
    once(loggedIn.child.stdout!, 'data'),
    loggedIn,
  ]);
  const browser = new PromotionsClient({
    discoveryApi: { getBaseUrl: async () => backend.url },
    token: await approveInBrowser(/http\S+/.exec(String(prompt))![0]),
  });
  expect((await loggedIn).stderr).not.toContain('No refresh token');

  const { stdout } = await shell(
    `promotions() { echo "$PROMOTIONS_URL" "$PROMOTIONS_TOKEN"; }\n${useToken}`,
  );
  const [PROMOTIONS_URL, PROMOTIONS_TOKEN] = stdout.trim().split(' ');
  const [{ id }] = (await browser.listPipelines({})).items;
  await browser.createFreight(id, {
    artifacts: [{ kind: 'generic', name: 'podinfo', version: '1.0.0' }],
  });
  const promote = ['promote', 'podinfo', 'dev', '1.0.0'];

  expect(await runCli(promote, { env: { PROMOTIONS_URL } })).toMatchObject({
    code: 3,
  });
  expect(
    await runCli(promote, { env: { PROMOTIONS_URL, PROMOTIONS_TOKEN } }),
  ).toMatchObject({ code: 0 });
  expect((await browser.listPromotions(id, {})).items).toMatchObject([
    { requestedBy: RITA },
  ]);
}, 60_000);
