import { describeSqlite } from '@promotions/testkit/databases';
import {
  freight,
  goodDocument,
  pipeline,
  stage,
  storeWithPipeline,
} from '@promotions/testkit/fixtures';
import { Store } from '../../database/Store';
import { WatchedPipelines } from './WatchedPipelines';

const NOW = new Date('2026-11-21T12:00:00.000Z');
const LATER = new Date('2026-11-21T12:01:00.000Z');

describeSqlite('WatchedPipelines', databases => {
  it('catches up with the documents of another replica, and otherwise lists none', async () => {
    const { database } = await databases.create();
    const store = await Store.create({ database });
    const save = (stages: string[], at: Date) =>
      store.savePipelineDocument(
        goodDocument({
          pipeline: pipeline({ stages: stages.map(name => stage(name)) }),
        }),
        at,
      );
    const watch = jest.fn();
    const watched = new WatchedPipelines(store, { watch, forget: () => {} });
    const list = jest.spyOn(store, 'listPipelines');
    await save(['dev'], NOW);
    await watched.catchUp();
    await watched.catchUp();
    expect(watch).toHaveBeenCalledTimes(1);
    expect(list).toHaveBeenCalledTimes(1);

    await save(['dev', 'prod'], LATER);
    await watched.catchUp();
    expect(watch).toHaveBeenCalledTimes(2);
  });

  it('reads the documents of several pipelines in one query', async () => {
    const { store } = await storeWithPipeline(databases);
    await store.savePipelineDocument(
      goodDocument({ entityRef: 'component:default/blog' }),
      NOW,
    );
    const read = jest.spyOn(store, 'readDeclared');
    const watch = jest.fn();

    await new WatchedPipelines(store, { watch, forget: () => {} }).sync();

    expect(read).toHaveBeenCalledTimes(1);
    expect(watch).toHaveBeenCalledTimes(2);
  });

  it('renews watches when freight returns with the same health checks', async () => {
    const { store, id, change } = await storeWithPipeline(databases);
    await change({ freightCreated: [freight(1), freight(2)] });
    const check = {
      type: 'Healthy',
      uses: 'http',
      config: {},
      every: 60_000,
      timeout: 1_000,
      ttl: 180_000,
    };
    const enter = (number: number, at: Date) =>
      change({
        entered: [
          {
            stage: 'dev',
            origin: 'app',
            freight: freight(number).id,
            since: at.toISOString(),
            ...(number === 1 && { healthChecks: [check] }),
          },
        ],
      });
    const seen: unknown[] = [];
    const watched = new WatchedPipelines(store, {
      watch: (_id, _pipeline, asked) =>
        seen.push(asked.map(({ healthChecks }) => healthChecks)),
      forget: () => {},
    });
    await enter(1, NOW);
    await watched.sync();
    await watched.sync();
    expect(seen).toEqual([[[check]]]);
    // Another replica promotes something else, and then the first again.
    await enter(2, LATER);
    await enter(1, new Date(LATER.getTime() + 60_000));
    await watched.refresh(id);
    expect(seen).toEqual([[[check]], [[check]]]);
  });

  it('batches concurrent refreshes', async () => {
    const { store, id } = await storeWithPipeline(databases);
    const listHealthChecks = jest.spyOn(store, 'listHealthChecks');
    const watched = new WatchedPipelines(store, {
      watch: () => {},
      forget: () => {},
    });
    const ids = [id, ...Array.from({ length: 50 }, (_, n) => `other-${n}`)];
    await Promise.all([...ids, ...ids].map(each => watched.refresh(each)));
    expect(listHealthChecks).toHaveBeenCalledTimes(1);
    expect(listHealthChecks.mock.calls[0][0].pipelineIds).toEqual(ids);
  });
});
