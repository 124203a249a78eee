import { Policy, Stage } from '@promotions/backstage-plugin-promotions-common';
import {
  describeEachDatabase,
  describePostgres,
  describeSqlite,
  TestDatabases,
} from '@promotions/testkit/databases';
import {
  aFreeze,
  aPolicy,
  brokenDocument,
  goodDocument,
  pipeline,
  stage,
  when,
  writeChanges,
} from '@promotions/testkit/fixtures';
import { noEnvironments } from '../../outbound/environments/Environments';
import { provideContext } from '../transactionContext';
import { Store } from '../Store';
import { savePipelineDocument } from './documents';

const NOW = when(60);

const labelled = (name: string, labels: Record<string, string>): Stage => ({
  ...stage(name),
  labels,
});

const documentOf = (name: string, stages: Stage[]) =>
  goodDocument({
    entityRef: `component:default/${name}`,
    pipeline: pipeline({ stages }),
    entity: { kind: 'Component', metadata: { name }, spec: { type: name } },
  });

/** Creates the pipelines `api`, `web` and `site`, none of them due. */
async function setUp(databases: TestDatabases) {
  const database = await databases.create();
  const store = await Store.create(database);
  const names = new Map<string, string>();
  const save = async (name: string, stages: Stage[]) => {
    const { id } = await store.savePipelineDocument(
      documentOf(name, stages),
      when(0),
    );
    names.set(id, name);
    return id;
  };
  const high = labelled('prod', { risk: 'high' });
  await save('api', [stage('dev'), high]);
  await save('web', [stage('dev'), labelled('prod', { risk: 'low' })]);
  await save('site', [labelled('live', { risk: 'high' })]);
  await database.knex('pipelines').update({ wake_at: null });
  const named = (ids: string[] | undefined) =>
    (ids ?? []).map(id => names.get(id)).sort();
  return {
    store,
    save,
    knex: database.knex,
    replica: database.replica,
    named,
    due: async () => named(await store.duePipelines(NOW, 10)),
  };
}

describeEachDatabase('a new policy or freeze', databases => {
  it.each<[string, Partial<Policy>, string[]]>([
    ['all', {}, ['api', 'site', 'web']],
    ['stages by name', { stages: ['pr*'] }, ['api', 'web']],
    ['stages by label', { labels: { risk: 'high' } }, ['api', 'site']],
    [
      'stages by name and label',
      { stages: ['prod'], labels: { risk: 'high' } },
      ['api'],
    ],
    ['entities', { entities: { 'spec.type': 'web' } }, ['web']],
    [
      'entities and stages that match nothing together',
      { entities: { 'spec.type': 'web' }, stages: ['live'] },
      [],
    ],
  ])(
    'wakes the pipelines that it applies to: %s',
    async (_, scope, expected) => {
      const { store, named, due } = await setUp(databases);
      const woken = await store.createPolicy(aPolicy(scope), NOW);
      expect(named(woken)).toEqual(expected);
      expect(await due()).toEqual(expected);
    },
  );

  it('invalidates earlier reads', async () => {
    const { store } = await setUp(databases);
    const [id] = await store.createFreeze(aFreeze({ stages: ['live'] }), NOW);
    const { revision } = (await store.getPipeline(id))!;
    await expect(
      writeChanges(store, id, revision - 1, {}, NOW),
    ).rejects.toMatchObject({ name: 'RevisionConflictError' });
    await writeChanges(store, id, revision, {}, NOW);
  });

  it('also wakes its previous pipelines when updated or deleted', async () => {
    const { store, named } = await setUp(databases);
    await store.createFreeze(aFreeze({ stages: ['live'] }), NOW);
    const changed = aFreeze({
      entities: { 'spec.type': 'web' },
      stages: ['*'],
    });
    expect(named(await store.updateFreeze(changed, NOW))).toEqual([
      'site',
      'web',
    ]);
    expect(named(await store.deleteFreeze('Z1', NOW))).toEqual(['web']);
    expect(await store.deleteFreeze('Z1', NOW)).toBeUndefined();
  });

  it('matches the current stages', async () => {
    const { store, save, named } = await setUp(databases);
    await save('site', [labelled('live', { risk: 'none' }), stage('prod')]);
    const wake = async (name: string, scope: Partial<Policy>) =>
      named(
        await store.createPolicy(aPolicy({ id: name, name, ...scope }), NOW),
      );
    expect(await wake('a', { labels: { risk: 'none' } })).toEqual(['site']);
    expect(await wake('b', { stages: ['prod'] })).toEqual([
      'api',
      'site',
      'web',
    ]);
  });

  it('skips pipelines that are archived or have no document', async () => {
    const { store, named } = await setUp(databases);
    await store.savePipelineDocument(
      brokenDocument({ entityRef: 'component:default/broken' }),
      when(0),
    );
    await store.archivePipelines('component:default/web', [], when(1));
    expect(named(await store.createPolicy(aPolicy(), NOW))).toEqual([
      'api',
      'site',
    ]);
  });

  it('wakes pipelines across several pages', async () => {
    const { store, knex, named } = await setUp(databases);
    const [row] = await knex('pipelines').limit(1);
    const ids = Array.from({ length: 1203 }, (_, n) => `P${n}`);
    await knex.batchInsert(
      'pipelines',
      ids.map(id => ({ ...row, id, ref: id })),
      40,
    );
    await knex.batchInsert(
      'pipeline_stages',
      ids.map((id, n) => ({
        pipeline_id: id,
        stage: n % 2 ? 'prod' : 'dev',
        labels: '{}',
      })),
      100,
    );
    const woken = await store.createPolicy(aPolicy({ stages: ['prod'] }), NOW);
    expect(named(woken).filter(Boolean)).toEqual(['api', 'web']);
    expect(woken).toHaveLength(601 + 2);
    expect(await store.duePipelines(NOW, 2000)).toHaveLength(601 + 2);
  });

  it('wakes nothing if its name is taken', async () => {
    const { store, due } = await setUp(databases);
    await store.createPolicy(aPolicy({ stages: ['none'] }), NOW);
    await expect(
      store.createPolicy(aPolicy({ id: 'Y2' }), NOW),
    ).rejects.toMatchObject({ name: 'ConflictError' });
    expect(await due()).toEqual([]);
  });
});

describeSqlite('a policy change', databases => {
  it('is rolled back if waking a pipeline fails', async () => {
    const { store, knex, due } = await setUp(databases);
    const last = await knex('pipelines').max({ id: 'id' }).first();
    await knex.raw(
      `create trigger full before update on pipelines when new.id = '${last?.id}' begin select raise(abort, 'disk full'); end`,
    );
    await expect(store.createPolicy(aPolicy(), NOW)).rejects.toThrow(
      'disk full',
    );
    expect(await due()).toEqual([]);
    expect(await store.getPolicy('Y1')).toBeUndefined();
    await knex.raw('drop trigger full');
    await store.createPolicy(aPolicy(), NOW);
    expect(await due()).toHaveLength(3);
  });
});

describePostgres('a policy change', databases => {
  it('waits for documents that are being saved, and applies to them', async () => {
    const { store, knex } = await setUp(databases);
    let woken: string[] | undefined;
    const saving = await knex.transaction();
    provideContext(saving, {
      environments: noEnvironments,
      runnerOf: () => undefined,
    });
    const { id } = await savePipelineDocument(
      saving,
      documentOf('new', [stage('new')]),
      when(0),
    );
    const creating = store
      .createPolicy(aPolicy({ stages: ['new'] }), NOW)
      .then(ids => {
        woken = ids;
      });
    while ((await waiting()) === 0) {
      await new Promise(resolve => setTimeout(resolve, 5));
    }
    expect(woken).toBeUndefined();
    await saving.commit();
    await creating;
    expect(woken).toEqual([id]);

    async function waiting(): Promise<number> {
      const { rows } = await knex.raw(
        "select count(*)::int as n from pg_locks where locktype = 'advisory' and not granted and pid in (select pid from pg_stat_activity where query like '%pg_advisory_xact_lock%')",
      );
      return rows[0].n;
    }
  });

  it('does not deadlock with document saves on other replicas', async () => {
    const { store, knex, replica } = await setUp(databases);
    const other = await Store.create(await replica());
    await Promise.all(
      Array.from({ length: 12 }, (_, n) =>
        n % 2
          ? other.createPolicy(aPolicy({ id: `Y${n}`, name: `p${n}` }), NOW)
          : store.savePipelineDocument(
              documentOf(`c${n}`, [stage('dev')]),
              when(n),
            ),
      ),
    );
    expect(await knex('policies').select('*')).toHaveLength(6);
    expect(await knex('pipelines').whereNull('wake_at')).toEqual([]);
  });
});
