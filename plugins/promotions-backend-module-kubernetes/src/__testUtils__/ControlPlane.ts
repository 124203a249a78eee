import { mockServices } from '@backstage/backend-test-utils';
import { JsonObject } from '@backstage/types';
import { execFileSync } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import {
  existsSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { get } from 'node:https';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { freePorts } from '@promotions/testkit/net';
import { Cluster, Clusters, Kind } from '../cluster';
import { Program } from './Program';
import { until } from './until';

/**
 * Real etcd, API server and controllers behind Backstage's real Kubernetes
 * plugin. There is no kubelet and no scheduler.
 */
export class ControlPlane {
  /** Tokens by cluster name. The user `limited` has no permissions. */
  readonly tokens = {
    test: randomUUID(),
    limited: randomUUID(),
    'wrong-token': randomUUID(),
  };
  /** Resolves the Kubernetes plugin. */
  readonly discovery = mockServices.discovery.mock({
    getBaseUrl: async plugin =>
      `http://localhost:${this.#pluginPort}/api/${plugin}`,
  });
  readonly clusters = new Clusters({
    auth: mockServices.auth(),
    discovery: this.discovery,
  });
  readonly #folder = mkdtempSync(join(tmpdir(), 'control-plane-'));
  readonly #programs: Program[] = [];
  #server?: Program;
  #pluginPort?: string;

  private constructor(
    private readonly ports: Record<'api' | 'etcd' | 'peer', number>,
    private readonly otherClusters: JsonObject[] = [],
  ) {}

  static async start(
    options: { controllers?: string[]; otherClusters?: JsonObject[] } = {},
  ): Promise<ControlPlane> {
    const [api, etcd, peer] = await freePorts(3);
    const plane = new ControlPlane({ api, etcd, peer }, options.otherClusters);
    try {
      await plane.#start(options.controllers);
    } catch (error) {
      await plane.stop();
      throw error;
    }
    return plane;
  }

  /** The `kubernetes` configuration. */
  get config(): JsonObject {
    const clusters = Object.entries(this.tokens).map(([name, token]) => ({
      name,
      url: this.#url,
      authProvider: 'serviceAccount',
      serviceAccountToken: token,
      caFile: this.#file('cert'),
    }));
    return {
      serviceLocatorMethod: { type: 'multiTenant' },
      clusterLocatorMethods: [
        { type: 'config', clusters: [...clusters, ...this.otherClusters] },
      ],
    };
  }

  /** Valid for 127.0.0.1. */
  get tls(): { key: Buffer; cert: Buffer } {
    return {
      key: readFileSync(this.#file('key')),
      cert: readFileSync(this.#file('cert')),
    };
  }

  /** Path of an administrator's kubeconfig file. */
  get kubeconfig(): string {
    return this.#file('kubeconfig');
  }

  get apiPort(): number {
    return this.ports.api;
  }

  admin(namespace?: string): Cluster {
    return this.clusters.configured({ cluster: 'test', namespace });
  }

  /** Creates a namespace with the default service account that pods need. */
  async namespace(name = `n-${randomUUID().slice(0, 8)}`): Promise<string> {
    await this.admin().create(
      { apiVersion: 'v1', plural: 'namespaces' },
      { metadata: { name } },
    );
    await this.admin(name).create(
      { apiVersion: 'v1', plural: 'serviceaccounts' },
      { metadata: { name: 'default' } },
    );
    return name;
  }

  /** Installs a custom resource definition with an open schema, and waits until it is served. */
  async defineKind(
    kind: string,
    { apiVersion, plural }: Kind,
    subresources: object = {},
  ): Promise<void> {
    const [group, name] = apiVersion.split('/');
    const schema = {
      openAPIV3Schema: {
        type: 'object',
        'x-kubernetes-preserve-unknown-fields': true,
      },
    };
    await this.admin().create(
      {
        apiVersion: 'apiextensions.k8s.io/v1',
        plural: 'customresourcedefinitions',
      },
      {
        metadata: { name: `${plural}.${group}` },
        spec: {
          group,
          scope: 'Namespaced',
          names: { kind, plural },
          versions: [
            { name, served: true, storage: true, subresources, schema },
          ],
        },
      },
    );
    await until(() =>
      this.admin()
        .list({ apiVersion, plural })
        .catch(() => false),
    );
  }

  /** Kills the API server. */
  async down(): Promise<void> {
    await this.#server?.stop();
  }

  async up(): Promise<void> {
    this.#server = this.#run('kube-apiserver', {
      'etcd-servers': `http://127.0.0.1:${this.ports.etcd}`,
      'bind-address': '127.0.0.1',
      'advertise-address': '127.0.0.1',
      'endpoint-reconciler-type': 'none',
      'secure-port': this.ports.api,
      'tls-cert-file': this.#file('cert'),
      'tls-private-key-file': this.#file('key'),
      'token-auth-file': this.#file('tokens'),
      'authorization-mode': 'RBAC',
      'service-account-issuer': this.#url,
      'service-account-key-file': this.#file('cert'),
      'service-account-signing-key-file': this.#file('key'),
      'service-cluster-ip-range': '10.0.0.0/24',
      'enable-priority-and-fairness': false,
    });
    await until(() => this.#isReady());
  }

  async stop(): Promise<void> {
    await Promise.all(this.#programs.map(program => program.stop()));
    rmSync(this.#folder, { recursive: true, force: true, maxRetries: 5 });
  }

  async #start(controllers: string[] = []) {
    execFileSync(
      'openssl',
      'req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -keyout key -out cert -subj /CN=test -addext subjectAltName=IP:127.0.0.1'.split(
        ' ',
      ),
      { cwd: this.#folder, stdio: 'pipe' },
    );
    const { test, limited } = this.tokens;
    writeFileSync(
      this.#file('tokens'),
      `${test},admin,1,system:masters\n${limited},limited,2\n`,
    );
    const [clients, peers] = [this.ports.etcd, this.ports.peer].map(
      port => `http://127.0.0.1:${port}`,
    );
    this.#run('etcd', {
      'data-dir': this.#file('etcd'),
      'listen-client-urls': clients,
      'advertise-client-urls': clients,
      'listen-peer-urls': peers,
      'initial-advertise-peer-urls': peers,
      'initial-cluster': `default=${peers}`,
      'unsafe-no-fsync': true,
    });
    const portFile = this.#file('port');
    this.#run(
      process.execPath,
      { config: JSON.stringify(this.config), portFile },
      [join(__dirname, 'kubernetesPlugin.mjs')],
    );
    await this.up();
    this.#writeKubeconfig();
    if (controllers.length > 0) {
      this.#run('kube-controller-manager', {
        kubeconfig: this.kubeconfig,
        controllers: controllers.join(),
        'leader-elect': false,
        'secure-port': 0,
        'kube-api-qps': 500,
      });
    }
    this.#pluginPort = await until(
      async () =>
        (await this.#isReady()) &&
        existsSync(portFile) &&
        readFileSync(portFile, 'utf8'),
    );
  }

  #writeKubeconfig() {
    const name = 'test';
    writeFileSync(
      this.kubeconfig,
      JSON.stringify({
        apiVersion: 'v1',
        kind: 'Config',
        'current-context': name,
        contexts: [{ name, context: { cluster: name, user: name } }],
        clusters: [
          {
            name,
            cluster: {
              server: this.#url,
              'certificate-authority': this.#file('cert'),
            },
          },
        ],
        users: [{ name, user: { token: this.tokens.test } }],
      }),
    );
  }

  #run(...call: ConstructorParameters<typeof Program>): Program {
    const program = new Program(...call);
    this.#programs.push(program);
    return program;
  }

  #isReady(): Promise<boolean> {
    this.#programs.forEach(program => program.assertRunning());
    const headers = { authorization: `Bearer ${this.tokens.test}` };
    return new Promise(resolve => {
      get(`${this.#url}/readyz`, { ca: this.tls.cert, headers }, response =>
        resolve(response.resume().statusCode === 200),
      ).on('error', () => resolve(false));
    });
  }

  get #url(): string {
    return `https://127.0.0.1:${this.ports.api}`;
  }

  #file(name: string): string {
    return join(this.#folder, name);
  }
}
