import { backfillSortKeys } from '../freight/freightOrder';
import { Artifact } from '@promotions/backstage-plugin-promotions-common';
import { Knex } from 'knex';
import { describeEachDatabase } from '@promotions/testkit/databases';
import { at, freight, when } from '@promotions/testkit/fixtures';
import { Store } from '../Store';
import { migrationsDirectory } from './migrate';
import {
  downTo,
  insertRows,
  migrationNames,
  rowsOf,
} from '../__testUtils__/migrations';

const config = { directory: migrationsDirectory() };
/** Number of migrations in the previous release. */
const RELEASED = 3;

describeEachDatabase('the freight order migration', databases => {
  /** Seeds rows with the previous schema. */
  async function before() {
    const all = await databases.createEmpty();
    for (let count = 0; count < RELEASED; count++) {
      await all.knex.migrate.up(config);
    }
    await insertRows(all.knex);
    return all;
  }

  const image = (tag: string, createdAt?: string): Artifact => ({
    kind: 'image',
    name: 'app',
    repository: 'registry.example.com/app',
    tag,
    ...(createdAt && { createdAt }),
  });

  async function insertFreight(knex: Knex, artifacts: Artifact[]) {
    await knex('freight').insert(
      artifacts.map((artifact, n) => ({
        pipeline_id: 'L2',
        id: freight(n + 1).id,
        origin: 'app',
        alias: artifact.kind === 'image' ? artifact.tag : '',
        artifacts: JSON.stringify([artifact]),
        metadata: '{}',
        labels: '{}',
        created_at: when(n + 10).getTime(),
        created_by: 'user:default/ada',
      })),
    );
  }

  async function listed(store: Store): Promise<string[]> {
    const aliases: string[] = [];
    let cursor: string | undefined;
    do {
      const page = await store.listFreight('L2', { limit: 2, cursor });
      aliases.push(...page.items.map(({ alias }) => alias));
      cursor = page.nextCursor;
    } while (cursor);
    return aliases;
  }

  it('orders existing freight by build time, then by version', async () => {
    const { database, knex } = await before();
    await insertFreight(knex, [
      image('1.9.0'),
      image('1.10.0'),
      image('1.9.1'),
      image('built-late', at(1)),
      image('built-last', at(12)),
    ]);
    const store = await Store.create({ database });
    await backfillSortKeys(knex);
    const order = ['built-last', '1.10.0', '1.9.1', '1.9.0', 'built-late'];
    expect(await listed(store)).toEqual(order);
    expect(await store.getFreight('L2', '1.9.1')).toMatchObject({
      createdAt: at(12),
      madeAt: at(11),
    });
  });

  it('reorders a hotfix that an earlier release ordered by build time', async () => {
    const { database, knex } = await before();
    await insertFreight(knex, [image('2.0.0', at(1)), image('1.9.1', at(2))]);
    await knex.migrate.latest(config);
    await downTo(knex, '20261230000001_precedence.js');
    await knex('freight').update({ sort_key: knex.ref('created_at') });
    const revision = () =>
      knex('pipelines').where({ id: 'L2' }).first('revision');
    const stale = await revision();
    const store = await Store.create({ database });
    await backfillSortKeys(knex);
    expect(await listed(store)).toEqual(['2.0.0', '1.9.1']);
    await backfillSortKeys(knex);
    expect(await revision()).toEqual({ revision: stale.revision + 1 });
  });

  it('backfills when verified freight left a stage', async () => {
    const { database, knex } = await before();
    const inDev = {
      pipeline_id: 'L1',
      stage: 'dev',
      freight_id: freight(1).id,
    };
    await knex('verifications').insert({
      ...inDev,
      verified_at: when(1).getTime(),
      longest_soak_ms: 0,
    });
    const stay = { ...inDev, origin: 'app', is_current: false };
    await knex('stays').insert(
      [3, 5].map(minute => ({
        ...stay,
        id: `OLD${minute}`,
        since: when(minute - 1).getTime(),
        left_at: when(minute).getTime(),
      })),
    );
    const store = await Store.create({ database });
    const found = await store.getFreight('L1', freight(1).id);
    expect(found?.status.verifiedIn).toEqual({
      dev: { verifiedAt: at(1), longestSoakMs: 0, leftAt: at(5) },
    });
  });

  it('rolls back without data loss, and reapplies', async () => {
    const { knex } = await before();
    const rows = await rowsOf(knex);
    await knex.migrate.latest(config);
    await downTo(knex, migrationNames()[RELEASED]);
    expect(await rowsOf(knex)).toEqual(rows);
    await knex.migrate.latest(config);
  });
});
