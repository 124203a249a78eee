import { FreightRequest } from '@promotions/backstage-plugin-promotions-common';
import { goodDocument } from '@promotions/testkit/fixtures';
import { describeSqlite } from '@promotions/testkit/databases';
import {
  ADA,
  createTestEngine,
  linearPipeline,
} from '@promotions/testkit/engine';
import { moveFreight } from '../../planner/pass/state/stays';
import { changePipeline, readSnapshot } from '../changePipeline';
import { readFacts } from './facts';
import { workOf } from './work';

const direct = (origin: string): FreightRequest => ({
  origin,
  sources: {
    direct: true,
    stages: [],
    availabilityStrategy: 'Any',
    requiredSoakTime: 0,
    selection: 'NewestFreight',
  },
});

describeSqlite('readFacts', databases => {
  it("returns other origins' freight as of the promotion's start, even after a takeover", async () => {
    const pipeline = linearPipeline();
    pipeline.origins = ['app', 'config'].map(name => ({
      name,
      subscriptions: [],
      creation: 'Automatic',
    }));
    pipeline.stages[0].freight = [direct('app'), direct('config')];
    const setup = await createTestEngine(databases, { pipeline });
    const { access, engine, store, id, advanceSeconds, finish, clock } = setup;
    const createFreight = async (origin: string, version: string) => {
      advanceSeconds(1);
      const { freight } = await engine.createFreight(
        id,
        { origin, artifacts: [{ kind: 'generic', name: origin, version }] },
        ADA,
      );
      return freight.id;
    };
    const promote = async (freight: string) => {
      const request = { stage: 'dev', freight };
      const { promotion } = await engine.createPromotion(id, request, ADA);
      return promotion!.id;
    };
    const seenBy = async (promotionId: string) => {
      const ref = { kind: 'promotion' as const, id: promotionId };
      advanceSeconds(60);
      const lease = await store.claimWork(ref, 'worker', clock.now, 20_000);
      const { freight } = await readFacts(store, workOf(lease!));
      return freight.map(({ artifacts: [artifact] }) => artifact);
    };
    await promote(await createFreight('config', '1'));
    await finish('dev');
    const running = await promote(await createFreight('app', '7'));
    const seen = await seenBy(running);
    expect(seen).toMatchObject([
      { name: 'app', version: '7' },
      { name: 'config', version: '1' },
    ]);

    // An event reports a config version that was deployed outside a promotion.
    const other = await createFreight('config', '2');
    const since = clock.now.toISOString();
    const entry = { stage: 'dev', origin: 'config', freight: other, since };
    await changePipeline(access, id, snapshot => ({
      next: moveFreight(snapshot, { entered: [entry] }),
      result: undefined,
    }));
    const { current } = await readSnapshot(access, id);
    expect(current).toMatchObject([{ origin: 'config', freight: other }]);
    expect(await seenBy(running)).toEqual(seen);

    // The next promotion uses a document that no longer requests that origin.
    advanceSeconds(60);
    await finish('dev');
    pipeline.stages[0].freight = [direct('app')];
    await store.savePipelineDocument(goodDocument({ pipeline }), clock.now);
    expect(
      await seenBy(await promote(await createFreight('app', '8'))),
    ).toHaveLength(1);
  });
});
