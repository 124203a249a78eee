import {
  coreServices,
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
import { PromotionsClient } from '@promotions/backstage-plugin-promotions-common';
import { setTimeout as sleep } from 'node:timers/promises';
import { Remote } from '@promotions/testkit/git';
import gitModule from '.';

/** The machine may have other things to do. */
jest.setTimeout(600_000);

const directory = createMockDirectory();
const STAGES = Array.from({ length: 12 }, (_, index) => `stage-${index + 1}`);

/** Each sets a line of its own in one file, and tells the commit. */
const documentFor = (url: string) => `
apiVersion: promotions/v1alpha1
kind: Pipeline
metadata: { name: podinfo }
spec:
  stages:
${STAGES.map(
  name => `
    - name: ${name}
      freight: [{ origin: default, sources: { direct: true } }]
      promotion:
        steps:
          - { uses: git-clone, id: repo, with: { url: '${url}' } }
          - { uses: yaml-update, with: { path: values.yaml, set: { ${name}: '\${{ freight.version }}' } } }
          - { uses: git-commit, id: commit, with: { message: ${name} } }
          - { uses: git-push, id: push }
          - { uses: compose-output, id: told, with: { commit: '\${{ outputs.commit.commit }}' } }
`,
).join('')}`;

async function startBackend(remote: Remote): Promise<TestBackend> {
  const scheduler = mockServices.scheduler();
  const { baseUrl } = remote.server;
  const backend = await startTestBackend({
    features: [
      promotionsPlugin,
      gitModule,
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
              name: 'podinfo',
              namespace: 'default',
              annotations: {
                'promotions/pipeline-ref': `url:${baseUrl}/raw/deploy/main/promotions.yaml`,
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
            workingDirectory: directory.resolve('work'),
            grants: [
              {
                name: 'deployments',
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
  return backend;
}

const clientOf = ({ server }: TestBackend) =>
  new PromotionsClient({
    discoveryApi: {
      getBaseUrl: async () =>
        `http://localhost:${server.port()}/api/promotions`,
    },
    token: async () => mockCredentials.user.token('user:default/ada'),
  });

it('a dozen stages change neighbouring lines of one file at once, and all arrive', async () => {
  const remote = await Remote.start(
    {},
    { 'values.yaml': STAGES.map(name => `${name}: none\n`).join('') },
  );
  await remote.commit('Document', {
    'promotions.yaml': documentFor(remote.url),
  });
  const backend = await startBackend(remote);
  try {
    const client = clientOf(backend);
    const [{ id, document }] = (await client.listPipelines({})).items;
    expect(document.errors).toEqual([]);
    const { alias } = await client.createFreight(id, {
      artifacts: [{ kind: 'generic', name: 'app', version: '2.0.0' }],
    });
    const promotions = await Promise.all(
      STAGES.map(async stage => {
        const request = { stage, freight: alias };
        return (await client.createPromotion(id, request)).promotion!.id;
      }),
    );
    for (const promotion of promotions) {
      let details = await client.getPromotion(promotion);
      while (details.finishedAt === undefined) {
        await sleep(250);
        details = await client.getPromotion(promotion);
      }
      expect(details).toMatchObject({ phase: 'Succeeded' });
      const output = (step: string) =>
        details.steps.find(each => each.id === step)?.output;
      // What was done anew is what later steps read.
      expect(output('push')).toMatchObject({ pushed: true });
      expect(output('told')).toEqual({ commit: output('push')?.commit });
    }
    expect(await remote.file('values.yaml')).toBe(
      STAGES.map(name => `${name}: 2.0.0`).join('\n'),
    );
    expect((await remote.subjects()).sort()).toEqual(
      ['Begin', 'Document', ...STAGES].sort(),
    );
  } finally {
    await backend.stop();
    await remote.stop();
  }
});
