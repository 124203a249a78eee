import {
  coreServices,
  createBackendModule,
  createServiceFactory,
} from '@backstage/backend-plugin-api';
import {
  createMockDirectory,
  mockCredentials,
  mockServices,
  startTestBackend,
  TestBackend,
} from '@backstage/backend-test-utils';
import { catalogServiceMock } from '@backstage/plugin-catalog-node/testUtils';
import { signalsServiceRef } from '@backstage/plugin-signals-node';
import promotionsPlugin from '@promotions/backstage-plugin-promotions-backend';
import gitModule from '@promotions/backstage-plugin-promotions-backend-module-git';
import {
  promotionsExtensionPoint,
  SourceContext,
} from '@promotions/backstage-plugin-promotions-node';
import { GitServer } from '@promotions/testkit/git';
import {
  ImageRepository,
  RunningRegistry,
  startRegistry,
} from '@promotions/testkit/registry';
import { readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { z } from 'zod';
import ociModule from '..';
import { Registries } from '../registry/Registries';
import { createChartSource } from '../sources/chartSource';
import { createImageSource } from '../sources/imageSource';
import { Front } from './Front';

export const SECRET = 'the-secret-of-the-webhook';
const credentials = { username: 'robot$shop', password: 'the-password' };
export const BASIC = `Basic ${btoa('robot$shop:the-password')}`;

const LENDER = `apiVersion: promotions/v1alpha1
kind: Pipeline
metadata: { name: lender }
spec:
  origins: [{ name: app, subscriptions: [{ lend: {} }] }]
  stages: [{ name: dev }]`;

/** A whole backend, a real registry behind a front, and a git server. */
export class World {
  readonly directory = createMockDirectory();
  readonly front = new Front();
  /** No grant names it. */
  readonly stranger = new Front();
  readonly storage = new Front();
  readonly git = new GitServer({ root: this.directory.resolve('git') });
  readonly #documents = new Front();
  #registry?: RunningRegistry;
  #backend?: TestBackend;
  /** Lent by a pipeline, so that sources meet the real grants and the real fetch. */
  #context?: SourceContext<unknown>;

  get api() {
    return `http://localhost:${this.#backend?.server.port()}/api/promotions`;
  }

  async start() {
    await Promise.all(
      [this.front, this.storage, this.stranger, this.#documents, this.git].map(
        one => one.start(),
      ),
    );
    const manual = readFileSync(
      require.resolve('../../../../docs/registries.md'),
      'utf8',
    );
    const example = /```yaml\n(.*?)```/s
      .exec(manual)![1]
      .replace('ghcr.io/acme/shop', `'${this.front.url}/acme/shop'`)
      .replace('https://github.com/acme', `${this.git.baseUrl}/git`);
    this.#documents.plays = ({ url }) => ({
      body: url.pathname === '/shop.yaml' ? example : LENDER,
    });
    this.front.plays = () => ({ status: 404 });
    await this.#startBackend();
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
    this.front.behind = this.storage.behind = this.#registry.url;
    await until(async () => this.#context && this.front.asked.length > 0);
  }

  async stop() {
    await this.#registry?.stop();
    await this.#backend?.stop();
    await Promise.all(
      [this.front, this.storage, this.stranger, this.#documents, this.git].map(
        one => one.stop(),
      ),
    );
  }

  repository(path: string) {
    return new ImageRepository(`${this.#registry?.url}/v2/${path}`);
  }

  /** Each call of the result is one look. */
  subscribe(uses: 'image' | 'chart', path: string, more: object = {}) {
    const create = uses === 'image' ? createImageSource : createChartSource;
    const source = create(new Registries(async () => undefined));
    const config = source.schema.parse({
      repository: `${this.front.url}/${path}`,
      ...more,
    });
    let cursor: unknown;
    return async () => {
      const found = await source.discover({
        ...this.#context!,
        signal: new AbortController().signal,
        config,
        cursor,
      });
      cursor = JSON.parse(JSON.stringify(found.cursor));
      return {
        ...found,
        tags: found.artifacts.map(one => 'tag' in one && one.tag),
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

  async #startBackend() {
    const scheduler = mockServices.scheduler();
    const lender = createBackendModule({
      pluginId: 'promotions',
      moduleId: 'lender',
      register: reg =>
        reg.registerInit({
          deps: { promotions: promotionsExtensionPoint },
          init: async ({ promotions }) =>
            promotions.addFreightSource({
              uses: 'lend',
              description: 'Lends its context',
              schema: z.object({}),
              discover: async context => {
                this.#context = context;
                return { artifacts: [] };
              },
            }),
        }),
    });
    const repositories = [
      { url: `${this.front.url}/acme/*`, credentials },
      { url: `${this.front.url}/public/*` },
      { url: `${this.git.baseUrl}/git/*` },
    ].map(one => ({ ...one, allowLoopback: true }));
    this.#backend = await startTestBackend({
      features: [
        ...[promotionsPlugin, gitModule, ociModule, lender],
        createServiceFactory({
          service: signalsServiceRef,
          deps: {},
          factory: () => ({ publish: async () => {} }),
        }),
        createServiceFactory({
          service: coreServices.scheduler,
          deps: {},
          factory: () => scheduler,
        }),
        mockServices.httpAuth.factory({
          defaultCredentials: mockCredentials.none(),
        }),
        catalogServiceMock.factory({
          entities: ['shop', 'lender'].map(name => ({
            apiVersion: 'backstage.io/v1alpha1',
            kind: 'Component',
            metadata: {
              name,
              namespace: 'default',
              annotations: {
                'promotions/pipeline-ref': `url:${
                  this.#documents.url
                }/${name}.yaml`,
              },
            },
          })),
        }),
        mockServices.rootConfig.factory({
          data: {
            app: { baseUrl: 'http://localhost:3000' },
            backend: {
              baseUrl: 'http://localhost:7007',
              reading: { allow: [{ host: new URL(this.#documents.url).host }] },
            },
            promotions: {
              workingDirectory: this.directory.resolve('work'),
              // What is found, a webhook has asked for.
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
        }),
      ],
    });
    await scheduler.triggerTask('read-documents');
  }
}

/** For all tests of a file. */
export function createWorld(): World {
  // Before that of the folder, which is removed after it.
  const started: World[] = [];
  afterAll(() => started[0].stop());
  const world = new World();
  started.push(world);
  beforeAll(() => world.start());
  beforeEach(() =>
    [world.front, world.storage, world.stranger].forEach(one => one.reset()),
  );
  return world;
}

export async function until<T>(
  look: () => Promise<T | undefined | false>,
): Promise<T> {
  for (let i = 0; i < 1000; i++) {
    const result = await look();
    if (result) {
      return result;
    }
    await sleep(50);
  }
  throw new Error('It did not happen.');
}
