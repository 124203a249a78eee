import {
  coreServices,
  createServiceFactory,
} from '@backstage/backend-plugin-api';
import {
  mockCredentials,
  mockServices,
  startTestBackend,
  TestBackend,
} from '@backstage/backend-test-utils';
import { catalogServiceMock } from '@backstage/plugin-catalog-node/testUtils';
import { signalsServiceRef } from '@backstage/plugin-signals-node';
import { PromotionsClient } from '@promotions/backstage-plugin-promotions-common';
import { setTimeout as sleep } from 'node:timers/promises';
import { Remote } from '@promotions/testkit/git';
import { VALUES } from './repositories';

/** Every promotion clones, edits, commits and pushes. */
export const documentFor = (url: string) => `
apiVersion: promotions/v1alpha1
kind: Pipeline
metadata: { name: bench }
spec:
  stages:
    - name: dev
      freight: [{ origin: default, sources: { direct: true } }]
      promotion:
        steps:
          - { uses: git-clone, with: { url: '${url}' } }
          - { uses: yaml-update, with: { path: ${VALUES}, set: { image: '\${{ freight.version }}' } } }
          - { uses: git-commit, with: { message: 'dev: \${{ freight.version }}' } }
          - { uses: git-push }
`;

/** A backend in this process, with the pipeline of one repository. */
export class Promoter {
  private versions = 0;

  private constructor(
    private readonly backend: TestBackend,
    private readonly client: PromotionsClient,
    private readonly pipeline: string,
  ) {}

  static async start(remote: Remote): Promise<Promoter> {
    const { baseUrl } = remote.server;
    const scheduler = mockServices.scheduler();
    const backend = await startTestBackend({
      features: [
        import('@promotions/backstage-plugin-promotions-backend'),
        import('@promotions/backstage-plugin-promotions-backend-module-git'),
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
        catalogServiceMock.factory({
          entities: [
            {
              apiVersion: 'backstage.io/v1alpha1',
              kind: 'Component',
              metadata: {
                name: 'bench',
                namespace: 'default',
                annotations: {
                  'promotions/pipeline-ref': `url:${baseUrl}/raw/${remote.repo}/document/promotions.yaml`,
                },
              },
              spec: { owner: 'group:default/team' },
            },
          ],
        }),
        mockServices.rootConfig.factory({
          data: {
            app: { baseUrl: 'http://localhost:3000' },
            backend: {
              baseUrl: 'http://localhost:7007',
              reading: { allow: [{ host: new URL(baseUrl).host }] },
            },
            promotions: {
              workingDirectory: remote.workDir('backend'),
              grants: [
                {
                  name: 'bench',
                  entities: { kind: 'Component' },
                  repositories: [
                    { url: `${baseUrl}/git/*`, allowLoopback: true },
                  ],
                },
              ],
            },
          },
        }),
      ],
    });
    await scheduler.triggerTask('read-documents');
    const client = clientOf(backend);
    const [{ id, document }] = (await client.listPipelines({})).items;
    if (document.errors.length > 0) {
      throw new Error(JSON.stringify(document.errors));
    }
    return new Promoter(backend, client, id);
  }

  /** @returns milliseconds from the request to the end */
  async promote(): Promise<number> {
    this.versions += 1;
    const { alias } = await this.client.createFreight(this.pipeline, {
      artifacts: [
        { kind: 'generic', name: 'app', version: `1.0.${this.versions}` },
      ],
    });
    const { promotion } = await this.client.createPromotion(this.pipeline, {
      stage: 'dev',
      freight: alias,
    });
    for (;;) {
      const { phase, createdAt, finishedAt, steps } =
        await this.client.getPromotion(promotion!.id);
      if (finishedAt && phase !== 'Succeeded') {
        throw new Error(`The promotion ended as ${JSON.stringify(steps)}`);
      }
      if (finishedAt) {
        return Date.parse(finishedAt) - Date.parse(createdAt);
      }
      await sleep(500);
    }
  }

  stop(): Promise<void> {
    return this.backend.stop();
  }
}

function clientOf({ server }: TestBackend): PromotionsClient {
  const baseUrl = `http://localhost:${server.port()}/api/promotions`;
  const authorization = mockCredentials.user.header('user:default/ada');
  return new PromotionsClient({
    discoveryApi: { getBaseUrl: async () => baseUrl },
    fetchApi: {
      fetch: (input, init) =>
        fetch(input, {
          ...init,
          headers: {
            ...Object.fromEntries(new Headers(init?.headers)),
            authorization,
          },
        }),
    },
  });
}
