import { mockServices } from '@backstage/backend-test-utils';
import { JsonObject } from '@backstage/types';
import { randomUUID } from 'node:crypto';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { freePorts } from '@promotions/testkit/net';
import { Cluster, Clusters, Kind } from '../cluster';
import { ApiServer } from './ApiServer';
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
  readonly #server: ApiServer;
  #pluginPort?: string;

  private constructor(
    ports: Record<'api' | 'etcd' | 'peer', number>,
    private readonly otherClusters: JsonObject[] = [],
  ) {
    const { test: admin, limited } = this.tokens;
    this.#server = new ApiServer(ports, { admin, limited });
  }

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
      url: this.#server.url,
      authProvider: 'serviceAccount',
      serviceAccountToken: token,
      caFile: this.#server.file('cert'),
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
      key: readFileSync(this.#server.file('key')),
      cert: readFileSync(this.#server.file('cert')),
    };
  }

  get certificateFile(): string {
    return this.#server.file('cert');
  }

  /** Path of an administrator's kubeconfig file. */
  get kubeconfig(): string {
    return this.#server.file('kubeconfig');
  }

  get apiPort(): number {
    return this.#server.ports.api;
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
    await this.#server.down();
  }

  async up(): Promise<void> {
    await this.#server.up();
  }

  async stop(): Promise<void> {
    await this.#server.stop();
  }

  async #start(controllers: string[] = []) {
    const portFile = this.#server.file('port');
    this.#server.run(
      process.execPath,
      { config: JSON.stringify(this.config), portFile },
      [join(__dirname, 'kubernetesPlugin.mjs')],
    );
    await this.#server.start();
    this.#writeKubeconfig();
    if (controllers.length > 0) {
      this.#server.run('kube-controller-manager', {
        kubeconfig: this.kubeconfig,
        controllers: controllers.join(),
        'leader-elect': false,
        'secure-port': 0,
        'kube-api-qps': 500,
      });
    }
    this.#pluginPort = await until(
      async () =>
        (await this.#server.isReady()) &&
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
              server: this.#server.url,
              'certificate-authority': this.#server.file('cert'),
            },
          },
        ],
        users: [{ name, user: { token: this.tokens.test } }],
      }),
    );
  }
}
