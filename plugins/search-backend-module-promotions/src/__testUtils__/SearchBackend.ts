import { permissionsServiceFactory } from '@backstage/backend-defaults/permissions';
import { permissionsRegistryServiceFactory } from '@backstage/backend-defaults/permissionsRegistry';
import { mockCredentials } from '@backstage/backend-test-utils';
import catalogPlugin from '@backstage/plugin-catalog-backend';
import permissionPlugin from '@backstage/plugin-permission-backend';
import searchPlugin from '@backstage/plugin-search-backend';
import {
  actingAuth,
  RunningBackend,
  startBackend,
} from '@promotions/testkit/backend';
import { TestServer } from '@promotions/testkit/net';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { stringify } from 'yaml';
import searchModulePromotions from '..';
import { policyModule } from './policy';

export interface SearchResult {
  title: string;
  text: string;
  location: string;
}

/**
 * A backend with the real search, catalog, permission and promotions plugins.
 */
export class SearchBackend {
  private constructor(
    private readonly backend: RunningBackend,
    private readonly documents: TestServer,
    private readonly directory: string,
  ) {}

  /** @param stages - stage names by component name */
  static async start(stages: Record<string, string[]>): Promise<SearchBackend> {
    const documents = await TestServer.start(({ path }) => {
      const name = path.slice(1, -'.yaml'.length);
      return {
        body: stringify({
          apiVersion: 'promotions/v1alpha1',
          kind: 'Pipeline',
          metadata: { name },
          spec: {
            stages: stages[name].map(stage => ({
              name: stage,
              targets: [{ name: stage }],
            })),
          },
        }),
      };
    });
    const { host } = documents;
    const directory = await mkdtemp(join(tmpdir(), 'promotions-search-'));
    const target = join(directory, 'entities.yaml');
    const entities = Object.keys(stages).map(name => ({
      apiVersion: 'backstage.io/v1alpha1',
      kind: 'Component',
      metadata: {
        name,
        annotations: {
          'promotions/pipeline-ref': `url:http://${host}/${name}.yaml`,
        },
      },
      spec: { type: 'service', owner: name, lifecycle: 'production' },
    }));
    await writeFile(
      target,
      entities.map(entity => stringify(entity)).join('---\n'),
    );
    const backend = await startBackend({
      entities: false,
      features: [
        catalogPlugin,
        permissionPlugin,
        policyModule,
        searchPlugin,
        searchModulePromotions,
        actingAuth,
        permissionsServiceFactory,
        permissionsRegistryServiceFactory,
      ],
      config: {
        backend: { reading: { allow: [{ host }] } },
        catalog: { locations: [{ type: 'file', target }] },
        permission: { enabled: true },
      },
    });
    const search = new SearchBackend(backend, documents, directory);
    await search.#waitForPipelines(entities.length);
    return search;
  }

  async stop(): Promise<void> {
    await this.backend.stop();
    await this.documents.stop();
    await rm(this.directory, { recursive: true, force: true, maxRetries: 5 });
  }

  get client() {
    return this.backend.serviceClient;
  }

  async index(): Promise<void> {
    await this.backend.runTask('search_index_promotions');
  }

  async find(term: string, user = 'user:default/all'): Promise<SearchResult[]> {
    const query = new URLSearchParams({ term, pageLimit: '100' });
    const response = await fetch(
      `${this.backend.baseUrl}/api/search/query?${query}`,
      { headers: { authorization: mockCredentials.user.header(user) } },
    );
    if (!response.ok) {
      throw new Error(await response.text());
    }
    const { results } = await response.json();
    return results.map(({ document }: { document: SearchResult }) => document);
  }

  /** Waits until the catalog has processed its files. */
  async #waitForPipelines(pipelines: number): Promise<void> {
    for (;;) {
      await this.backend.runTask('read-documents');
      const { items } = await this.client.listPipelines({});
      if (items.length === pipelines) {
        return;
      }
      await sleep(100);
    }
  }
}
