import { createBackendModule } from '@backstage/backend-plugin-api';
import {
  createMockDirectory,
  mockCredentials,
  mockServices,
} from '@backstage/backend-test-utils';
import gitModule from '@promotions/backstage-plugin-promotions-backend-module-git';
import {
  KnownArtifact,
  promotionsExtensionPoint,
  SourceContext,
} from '@promotions/backstage-plugin-promotions-node';
import { Registries } from '@promotions/backstage-plugin-promotions-node/internal';
import {
  createDiscoveryTrigger,
  discoveringDocument,
  RunningBackend,
  startBackend,
} from '@promotions/testkit/backend';
import { until } from '@promotions/testkit/engine';
import { GitServer } from '@promotions/testkit/git';
import {
  ImageRepository,
  RunningRegistry,
  startRegistry,
} from '@promotions/testkit/registry';
import { readFileSync } from 'node:fs';
import { z } from 'zod';
import ociModule from '..';
import { createChartSource } from '../sources/chartSource';
import { createImageSource } from '../sources/imageSource';
import { RegistryProxy } from './RegistryProxy';

export const SECRET = 'the-secret-of-the-webhook';
const credentials = { username: 'robot$shop', password: 'the-password' };
export const BASIC = `Basic ${btoa('robot$shop:the-password')}`;

const LENDER = `apiVersion: promotions/v1alpha1
kind: Pipeline
metadata: { name: lender }
spec:
  origins: [{ name: app, subscriptions: [{ lend: {} }] }]
  stages: [{ name: dev }]`;

type Origins = (url: string) => Record<string, object>;

/**
 * A full backend, a git server and, optionally, a real registry behind a proxy.
 */
export class RegistryFixture {
  readonly directory = createMockDirectory();
  readonly proxy = new RegistryProxy();
  /** A server that no grant covers. */
  readonly ungranted = new RegistryProxy();
  readonly storage = new RegistryProxy();
  readonly git = new GitServer({ root: this.directory.resolve('git') });
  #registry?: RunningRegistry;
  #backend?: RunningBackend;
  /**
   * Captured from a pipeline, so that sources use the real grants and fetch.
   */
  #context?: SourceContext<unknown>;

  readonly #trigger = createDiscoveryTrigger();

  /** @param origins - one more pipeline for each, by name */
  constructor(private readonly origins?: Origins) {}

  /** See `createDiscoveryTrigger`. */
  open(name: string) {
    return this.#trigger.open(this.#backend!.client, name);
  }

  get api() {
    return this.#backend!.url;
  }

  async start() {
    await Promise.all(
      [this.proxy, this.storage, this.ungranted, this.git].map(item =>
        item.start(),
      ),
    );
    const manual = readFileSync(
      `${__dirname}/../../../../docs/integrations/registries.md`,
      'utf8',
    );
    const example = /```yaml\n(.*?)```/s
      .exec(manual)![1]
      .replace('ghcr.io/acme/shop', `'${this.proxy.url}/acme/shop'`)
      .replace('https://github.com/acme', `${this.git.baseUrl}/git`);
    this.proxy.intercept = () => ({ status: 404 });
    await this.#startBackend(example);
    await until(async () => this.#context && this.proxy.requests.length > 0);
  }

  /** Requires `docker-registry`. */
  async startRegistry() {
    const webhook = {
      name: 'promotions',
      url: `${this.api}/registries/webhook`,
      headers: { Authorization: [`Bearer ${SECRET}`] },
      timeout: '30s',
    };
    this.#registry = await startRegistry(this.directory.resolve('registry'), {
      storage: { inmemory: {}, delete: { enabled: true } },
      notifications: { endpoints: [webhook] },
    });
    this.proxy.upstream = this.storage.upstream = this.#registry.url;
  }

  async stop() {
    await this.#registry?.stop();
    await this.#backend?.stop();
    await Promise.all(
      [this.proxy, this.storage, this.ungranted, this.git].map(item =>
        item.stop(),
      ),
    );
  }

  repository(path: string) {
    return new ImageRepository(`${this.#registry?.url}/v2/${path}`);
  }

  /** Returns a function that polls once per call. */
  subscribe(uses: 'image' | 'chart', path: string, more: object = {}) {
    const create = uses === 'image' ? createImageSource : createChartSource;
    const source = create(new Registries(async () => undefined));
    const config = source.schema.parse({
      repository: `${this.proxy.url}/${path}`,
      ...more,
    });
    let cursor: unknown;
    return async (known?: KnownArtifact[]) => {
      const found = await source.discover({
        ...this.#context!,
        signal: new AbortController().signal,
        config,
        cursor,
        known,
      });
      cursor = JSON.parse(JSON.stringify(found.cursor));
      return {
        ...found,
        tags: found.artifacts.map(item => 'tag' in item && item.tag),
      };
    };
  }

  async call(path: string, body?: object) {
    const response = await fetch(this.api + path, {
      method: body ? 'POST' : 'GET',
      body: JSON.stringify(body),
      headers: {
        authorization: mockCredentials.user.header(),
        'content-type': 'application/json',
      },
    });
    if (!response.ok) {
      throw new Error(await response.text());
    }
    return response.json();
  }

  async #startBackend(shop: string) {
    const lender = createBackendModule({
      pluginId: 'promotions',
      moduleId: 'lender',
      register: reg =>
        reg.registerInit({
          deps: { promotions: promotionsExtensionPoint },
          init: async ({ promotions }) =>
            promotions.addFreightSource({
              uses: 'lend',
              description: 'Captures its context',
              schema: z.object({}),
              discover: async context => {
                this.#context = context;
                return { artifacts: [] };
              },
            }),
        }),
    });
    const repositories = [
      { url: `${this.proxy.url}/acme/*`, credentials },
      { url: `${this.proxy.url}/public/*` },
      { url: `${this.git.baseUrl}/git/*`, paths: ['**'] },
    ].map(item => ({ ...item, allowLoopback: true }));
    this.#backend = await startBackend({
      features: [
        gitModule,
        ociModule,
        lender,
        this.#trigger.module,
        mockServices.httpAuth.factory({
          defaultCredentials: mockCredentials.none(),
        }),
      ],
      documents: {
        shop,
        lender: LENDER,
        ...Object.fromEntries(
          Object.entries(this.origins?.(this.proxy.url) ?? {}).map(
            ([name, origin]) => [name, discoveringDocument(name, origin)],
          ),
        ),
      },
      config: {
        promotions: {
          // Effectively disables polling, so that only webhooks trigger
          // discovery.
          discovery: { interval: '1h' },
          oci: { webhookSecrets: ['the-secret-from-before', SECRET] },
          grants: [
            {
              name: 'all',
              entities: { kind: 'Component' },
              repositories,
              hosts: [
                {
                  host: new URL(this.storage.url).host,
                  allowLoopback: true,
                },
              ],
            },
          ],
        },
      },
    });
  }
}

/** Creates a fixture shared by all tests of a file. */
export function createRegistryFixture({
  registry = true,
  origins,
}: { registry?: boolean; origins?: Origins } = {}): RegistryFixture {
  // Register first, so that it runs before the mock directory is removed.
  const started: RegistryFixture[] = [];
  afterAll(() => started[0].stop());
  const fixture = new RegistryFixture(origins);
  started.push(fixture);
  beforeAll(async () => {
    await fixture.start();
    if (registry) {
      await fixture.startRegistry();
    }
  });
  beforeEach(() =>
    [fixture.proxy, fixture.storage, fixture.ungranted].forEach(item =>
      item.reset(),
    ),
  );
  return fixture;
}
