import {
  describeEachDatabase,
  describePostgres,
} from '@promotions/testkit/databases';
import { until } from '@promotions/testkit/engine';
import {
  anApproval,
  at,
  freight,
  when,
  writeChanges,
} from '@promotions/testkit/fixtures';
import { Store } from '../Store';
import { migrate, migrationsDirectory } from './migrate';
import {
  downTo,
  insertRows,
  migrationNames,
  rowsOf,
  tables,
} from '../__testUtils__/migrations';

const GATES = '20261121120000_gates.js';

describeEachDatabase('the gates migration', databases => {
  const config = { directory: migrationsDirectory() };

  async function withRows() {
    const all = await databases.createEmpty();
    await all.knex.migrate.up(config);
    await insertRows(all.knex);
    const before = await rowsOf(all.knex);
    await all.knex.migrate.up(config);
    return { ...all, before };
  }

  it('preserves existing rows for the store', async () => {
    const { database, knex } = await withRows();
    const store = await Store.create({ database });
    const snapshot = (await store.readSnapshot('L1'))!;
    expect(snapshot).toMatchObject({
      revision: 7,
      current: [{ stage: 'dev', freight: freight(1).id }],
      runs: [{ id: 'R1' }],
      conditions: [{ type: 'Healthy', status: 'True' }],
      promotions: [{ id: 'P1', phase: 'Running' }],
      approvals: [],
      overrides: [],
      locks: [],
      waits: [],
    });
    expect(snapshot.conditions[0]).not.toHaveProperty('expiresAt');
    expect(snapshot.promotions[0]).not.toHaveProperty('rollbackOf');
    expect(snapshot.freight[0].status.rejections).toHaveLength(1);
    expect(await knex('promotion_steps').select('*')).toHaveLength(1);
  });

  it('backfills the stages of all documents and forces a reload', async () => {
    const { knex } = await withRows();
    const stages: Array<{
      pipeline_id: string;
      stage: string;
      labels: string;
    }> = await knex('pipeline_stages').select('*');
    expect(
      stages.filter(row => row.pipeline_id === 'L1').map(row => row.stage),
    ).toEqual(expect.arrayContaining(['dev', 'staging', 'prod']));
    expect(stages.filter(row => row.pipeline_id === 'L2')).toEqual([]);
    expect(stages).toHaveLength(3 + 120);
    expect(stages.find(row => row.pipeline_id === 'M7')).toEqual({
      pipeline_id: 'M7',
      stage: 'dev',
      labels: '{"risk":"low"}',
    });
    expect(await knex('pipelines').whereNotNull('etag')).toEqual([]);
  });

  it('rolls back to the rows of the first release, and reapplies', async () => {
    const { database, knex, before } = await withRows();
    const store = await Store.create({ database });
    await writeChanges(
      store,
      'L1',
      7,
      {
        approvals: [anApproval()],
        promotionsUpdated: [{ id: 'P1', locks: ['shared'] }],
        waits: [
          {
            kind: 'lock',
            key: 'other',
            stage: 'dev',
            freight: freight(1).id,
            gate: 'lock',
          },
        ],
        conditions: [
          {
            type: 'Healthy',
            stage: 'dev',
            status: 'True',
            source: 'probe:http',
            freight: freight(1).id,
            observedAt: at(0),
            lastTransitionAt: at(0),
            expiresAt: at(90),
          },
        ],
      },
      when(0),
    );
    await knex('pipelines').where({ id: 'L1' }).update({ revision: 7 });
    await downTo(knex, GATES);
    expect(await rowsOf(knex)).toEqual(before);
    await knex.migrate.latest(config);
    expect(await knex('approvals').select('*')).toEqual([]);
    expect(await knex('pipeline_stages').select('*')).toHaveLength(3 + 120);
    expect((await store.readSnapshot('L1'))?.promotions).toHaveLength(1);
  });
});

describeEachDatabase('migrations', databases => {
  it('apply, roll back completely, and reapply', async () => {
    const { knex } = await databases.createEmpty();
    const config = { directory: migrationsDirectory() };
    await knex.migrate.latest(config);
    const up = await tables(knex);
    expect(up).toContain('pipelines');
    await knex.migrate.rollback(config, true);
    expect(await tables(knex)).toEqual([]);
    await knex.migrate.latest(config);
    expect(await tables(knex)).toEqual(up);
  });

  it('are skipped when disabled', async () => {
    const { knex } = await databases.createEmpty();
    await Store.create({
      database: {
        getClient: async () => knex,
        migrations: { skip: true },
      },
    });
    expect(await tables(knex)).toEqual([]);
  });

  it('leave the schema unchanged when the store is created again', async () => {
    const { database, knex } = await databases.createEmpty();
    await Store.create({ database });
    const before = await tables(knex);
    await Store.create({ database });
    expect(await tables(knex)).toEqual(before);
  });
});

describePostgres('migrations', databases => {
  it('run once when replicas start concurrently', async () => {
    const first = await databases.createEmpty();
    const replicas = await Promise.all(
      Array.from({ length: 6 }, () => first.replica()),
    );
    const stores = await Promise.all(
      replicas.map(({ database }) => Store.create({ database })),
    );
    expect(stores).toHaveLength(6);
    expect(await first.knex('knex_migrations').select('name')).toEqual(
      migrationNames().map(name => ({ name })),
    );
  });

  it('run again after a deadlock with a replica of the earlier version', async () => {
    const { knex, replica } = await databases.createEmpty();
    await migrate(knex);
    // This migration alters `verifications`, and then `policies`.
    await downTo(knex, '20270116000010_unproven_verifications.js');
    const untilWaiting = (count: number) =>
      until(async () => {
        const waiting = await knex('pg_locks')
          .whereRaw("not granted and relation = 'verifications'::regclass")
          .select('pid');
        return waiting.length === count;
      });
    const blocker = await (await replica()).knex.transaction();
    const reader = await (await replica()).knex.transaction();
    // PostgreSQL aborts the transaction that looks for a deadlock first.
    await reader.raw("set local deadlock_timeout = '10min'");
    await reader('policies').select();
    await blocker('verifications').select();

    const migrated = migrate((await replica()).knex);
    await untilWaiting(1);
    const read = reader('verifications').then(() => reader.commit());
    await untilWaiting(2);
    await Promise.all([blocker.commit(), read, migrated]);

    expect(await knex('knex_migrations').pluck('name')).toEqual(
      migrationNames(),
    );
  });
});
