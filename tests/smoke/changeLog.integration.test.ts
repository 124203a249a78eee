import { catalogServiceRef } from '@backstage/plugin-catalog-node';
import { catalogServiceMock } from '@backstage/plugin-catalog-node/testUtils';
import gitModule from '@promotions/backstage-plugin-promotions-backend-module-git';
import { Store } from '@promotions/backstage-plugin-promotions-backend/internal';
import { ChangeLogEntry } from '@promotions/backstage-plugin-promotions-common';
import {
  pipelineComponent,
  provideService,
  RunningBackend,
  startBackend,
} from '@promotions/testkit/backend';
import { describeSqlite, TestDatabase } from '@promotions/testkit/databases';
import { until } from '@promotions/testkit/engine';
import { BareRemote } from '@promotions/testkit/git';
import { createHash } from 'node:crypto';

const SEED = process.env.PROMOTIONS_TEST_SEED ?? 'change log';
/** Each round runs every action once, in a random order. */
const ROUNDS = 2;
const VALUES = 'prod/values.yaml';

/** The prerelease part of a version selects how its promotion ends. */
const pipelineDocument = (repository: string, name: string, stage: string) => `
apiVersion: promotions/v1alpha1
kind: Pipeline
metadata: { name: ${name} }
spec:
  stages:
    - name: ${stage}
      promotion:
        steps:
          - uses: fail
            if: freight.version.endsWith('-early')
            with: { message: Failed before the push }
          - &clone { uses: git-clone, with: { url: '${repository}' } }
          - uses: yaml-update
            with: { path: ${VALUES}, set: { tag: '\${{ freight.version }}' } }
          - &commit { uses: git-commit, with: { message: '\${{ freight.version }}' } }
          - uses: git-push
          - uses: fail
            if: freight.version.endsWith('-late')
            with: { message: Failed after the push }
          - uses: wait
            if: freight.version.endsWith('-slow')
            with: { duration: 1h }
      promotionTasks: [{ uses: 'task:record-release' }]
  tasks:
    record-release:
      steps:
        - *clone
        - uses: yaml-update
          with: { path: ${VALUES}, set: { released: '\${{ freight.version }}' } }
        - *commit
        - uses: git-push
`;

let remote: BareRemote;
let backend: RunningBackend;
let store: Store;
let catalog: ReturnType<typeof catalogServiceMock>;
/** Runs when the server has accepted a push, before it responds. */
let afterPush: (() => Promise<void>) | undefined;
const names = { component: 'shop', pipeline: 'shop', stage: 'prod' };

async function declare() {
  const { component, pipeline, stage } = names;
  await remote.commit('Edit the pipeline', {
    'promotions.yaml': pipelineDocument(remote.url, pipeline, stage),
  });
  const url = `${remote.server.baseUrl}/raw/deploy/main/promotions.yaml`;
  const entity = pipelineComponent(component, url);
  // A rename is recognized by the file that declares the entity.
  entity.metadata.annotations!['backstage.io/managed-by-location'] =
    `url:${url.replace('promotions', 'catalog-info')}`;
  catalog = catalogServiceMock({ entities: [entity] });
  return entity;
}

async function start({ database }: TestDatabase) {
  remote = await BareRemote.start(
    {
      onPush: async moment => (moment === 'after' ? afterPush?.() : undefined),
    },
    { [VALUES]: 'tag: 0.0.0\nreleased: 0.0.0\n' },
  );
  const repository = { url: remote.url };
  store = await Store.create({ database });
  backend = await startBackend({
    database,
    entities: [await declare()],
    features: [
      gitModule,
      provideService(
        catalogServiceRef,
        // Delegates to the current catalog, which a rename replaces.
        new Proxy(catalog, {
          get: (_, method) => Reflect.get(catalog, method)?.bind(catalog),
        }),
      ),
    ],
    config: {
      promotions: {
        environments: [
          {
            name: 'production',
            owns: { repositories: [{ ...repository, paths: ['prod'] }] },
          },
        ],
        grants: [
          {
            name: 'deployments',
            repositories: [
              { ...repository, paths: ['**'], allowLoopback: true },
            ],
          },
        ],
      },
    },
  });
}

async function listWrites(entityRef?: string): Promise<ChangeLogEntry[]> {
  const { items } = await backend.client.listChangeLog({
    environment: 'production',
    category: 'writes',
    limit: 100,
    entityRef,
  });
  return items;
}

describeSqlite('the change log', databases => {
  it('has exactly one row for every commit to the files of an environment', async () => {
    await start(await databases.create());

    const { client } = backend;
    let counter = 0;
    const promote = async (suffix = '') => {
      const { id } = await backend.pipeline();
      const version = `${++counter}.0.0${suffix}`;
      const { id: freight } = await client.createFreight(id, {
        artifacts: [{ kind: 'generic', name: 'shop', version }],
      });
      const request = { stage: names.stage, freight };
      return (await client.createPromotion(id, request)).promotion!.id;
    };
    const finished = (id: string) =>
      until(async () => {
        const { outcome } = await client.getPromotion(id);
        return /^(Succeeded|Failed|Aborted)$/.test(outcome?.state ?? '');
      });
    const rename = async (what: keyof typeof names) => {
      names[what] = `${what}-${++counter}`;
      await declare();
      await backend.runTask('read-documents');
    };
    const actions: Record<string, () => Promise<unknown>> = {
      promote: async () => finished(await promote()),
      failBeforePush: async () => finished(await promote('-early')),
      failAfterPush: async () => finished(await promote('-late')),
      async abortAfterPush() {
        const id = await promote('-slow');
        // The row exists while the promotion is still running.
        await until(async () =>
          (await listWrites()).some(row => row.id === id),
        );
        await client.abortPromotion(id);
        await finished(id);
      },
      async abortDuringPush() {
        const promoted = promote('-slow');
        afterPush = async () => {
          afterPush = undefined;
          await client.abortPromotion(await promoted);
          await until(async () => {
            const { steps } = await client.getPromotion(await promoted);
            return steps.some(({ state }) => state === 'Aborted');
          }, 1_000).catch(() => {});
        };
        await finished(await promoted);
      },
      async editByHand() {
        const values = await remote.file(VALUES);
        const commit = await remote.commit('Edit by hand', {
          [VALUES]: `${values.replace(/^tag: .*/, `tag: hand-${++counter}`)}\n`,
        });
        await client.refreshPipeline((await backend.pipeline()).id);
        await until(
          async () =>
            (await listWrites()).some(
              row => row.commits?.[0]?.commit === commit,
            ),
          10_000,
        );
      },
      renameStage: () => rename('stage'),
      renamePipeline: () => rename('pipeline'),
      renameComponent: () => rename('component'),
      // The scheduled job archives nothing that is younger than a day.
      archive: () => {
        const now = new Date();
        return store.archiveHistory({
          before: now.toISOString(),
          keep: 1,
          limit: 100,
          now,
        });
      },
    };
    const [begin] = (
      await remote.served('rev-list', '--reverse', 'main')
    ).split('\n');
    /** The names at the time of each commit. */
    const expected = new Map<string, object>();

    const rounds = Array.from({ length: ROUNDS }, (_, round) => {
      const rank = (action: string) =>
        createHash('sha256').update(`${SEED} ${round} ${action}`).digest('hex');
      return Object.keys(actions).sort((a, b) =>
        rank(a).localeCompare(rank(b)),
      );
    });
    // A promotion is archived only if its stage has a later one.
    for (const action of ['promote', 'promote', ...rounds.flat()]) {
      await actions[action]();
      const log = await remote.served(
        'rev-list',
        '--reverse',
        `${begin}..main`,
        '--',
        VALUES,
      );
      for (const commit of log.split('\n').filter(Boolean)) {
        expected.set(
          commit,
          expected.get(commit) ?? {
            entityRef: `component:default/${names.component}`,
            pipelineName: names.pipeline,
            stage: names.stage,
          },
        );
      }
    }
    const ofComponent = await listWrites(
      `component:default/${names.component}`,
    );
    await actions.archive();
    catalog = catalogServiceMock({ entities: [] });
    await backend.runTask('read-documents');

    const rows = await listWrites();
    const logged = rows.flatMap(({ commits, entityRef, pipelineName, stage }) =>
      (commits?.length ? commits : [{ commit: 'none' }]).map(({ commit }) => [
        commit,
        { entityRef, pipelineName, stage },
      ]),
    );
    expect(logged.reverse()).toEqual([...expected]);
    expect(ofComponent).toEqual(rows);
    const { items } = await store.listArchive(rows[0].pipelineId!, {
      kind: 'promotion',
      limit: 1,
    });
    expect(items).toHaveLength(1);
  }, 180_000);

  afterEach(async () => {
    await backend?.stop();
    await remote?.stop();
  });
});
