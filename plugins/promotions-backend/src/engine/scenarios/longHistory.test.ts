import { describeEachDatabase } from '@promotions/testkit/databases';
import {
  ADA,
  approvalGate,
  boardStages,
  createTestEngine,
  linearPipeline,
  RITA,
  TestEngine,
  until,
} from '@promotions/testkit/engine';
import { freight } from '@promotions/testkit/fixtures';
import {
  queriesOf,
  rowsReadBy,
  scansOf,
} from '../../database/__testUtils__/queries';
import { insertHistory } from '../__testUtils__/longHistory';

/** The tables that grow with the versions, and their indexes. */
const HISTORY =
  /freight|promotion|stays|stage_runs|verifications|approvals|rejections|tasks/;

/** Partial indexes, which contain few of those rows. */
const BOUNDED = /current|open|unplaced|without_terms|sets|failed|in_flight/;

describeEachDatabase('a pipeline with a long history', databases => {
  let short: TestEngine;
  let long: TestEngine;

  async function withHistory(count: number) {
    const setup = await createTestEngine(databases, {
      pipeline: linearPipeline({ prod: [approvalGate('release')] }),
      automatic: ['prod'],
    });
    await insertHistory(setup, count);
    await setup.engine.reconcile(setup.id);
    await setup.engine.createFreight(setup.id, freight(9_000), ADA);
    return setup;
  }

  beforeAll(async () => {
    short = await withHistory(100);
    long = await withHistory(5_000);
  });

  async function promote(setup: TestEngine) {
    const { engine, id, store } = setup;
    const request = { stage: 'dev', freight: 'alias-9000' };
    const { promotion } = await engine.createPromotion(id, request, ADA);
    const worker = setup.startWorker({ scanIntervalMs: 60_000 });
    // Polling the store would add a varying number of rows.
    const finish = jest.spyOn(store, 'applyChanges');
    await until(() =>
      finish.mock.calls.some(([, , { promotions = [] }]) =>
        promotions.some(({ after }) => after?.phase === 'Succeeded'),
      ),
    );
    await worker.stop();
    await setup.event('deployed', 'dev', '1.0.9000');
    expect(await setup.details(promotion!)).toMatchObject({
      outcome: { state: 'Succeeded' },
    });
  }

  it.each<[string, (setup: TestEngine) => Promise<unknown>]>([
    ['a promotion', promote],
    ['a condition report', setup => setup.reportCondition('Healthy', 'True')],
    ['a board', boardStages],
  ])('reads hardly more rows for %s', async (_, action) => {
    const [few, many] = [
      await rowsReadBy(short.knex, () => action(short)),
      await rowsReadBy(long.knex, () => action(long)),
    ];
    expect(few).toBeGreaterThan(100);
    expect(many).toBeLessThanOrEqual(few * 1.5);
  });

  it('finds the versions of a change without scanning the others', async () => {
    const { store, id, knex } = long;
    const queries = await queriesOf(knex, () =>
      store.readSnapshot(id, {
        partial: true,
        withPublished: true,
        freight: ['alias-7'],
        revisions: ['1.0.8', 'abcdef12'],
      }),
    );
    const scans = await scansOf(knex, queries, 2_000);
    expect(
      scans.filter(name => HISTORY.test(name) && !BOUNDED.test(name)),
    ).toEqual(
      // These are read in order, up to a limit.
      databases.client === 'pg'
        ? []
        : ['freight_recent_idx', 'promotions_pipeline_idx'],
    );
  });

  it('shows the latest failures, however old their versions are', async () => {
    const [dev, , prod] = await boardStages(long);
    const versions = (last: number, step: number) =>
      Array.from({ length: 20 }, (_, n) => freight(last - n * step).id);
    expect(dev.failures?.map(it => it.freight)).toEqual(versions(4_993, 10));
    expect(prod.failures?.map(it => it.freight)).toEqual(versions(4_970, 50));
  });

  it('rolls back to the oldest version, unless it is rejected', async () => {
    const { engine, id } = long;
    const request = (alias: string) =>
      engine.createPromotion(id, { stage: 'staging', freight: alias }, RITA);
    await expect(request('alias-6')).rejects.toThrow('CVE');
    expect((await request('alias-1')).promotion).toMatchObject({
      phase: 'Running',
      rollback: { from: [freight(5_000).id] },
    });
  });
});
