import { describeSqlite } from '@promotions/testkit/databases';
import { insertEvents, pendingEvent } from '@promotions/testkit/fixtures';
import { closeAll, setUp } from '../__testUtils__/catalogFixture';
import { WatchedPipelines } from '../../integrations/watcher/WatchedPipelines';
import { service, user } from './__testUtils__/service';

const NOW = new Date('2026-12-01T12:00:00Z');

afterEach(closeAll);

describeSqlite(
  'first assignment of a template to many components',
  databases => {
    it('watches the pipelines on every replica immediately, and defers those without work', async () => {
      const { entities, startTemplates, store, knex } = await setUp(databases);
      const watch = jest.fn();
      const replica = () =>
        new WatchedPipelines(store, { watch, forget: () => {} });
      const writer = replica();
      const { library, pipelines } = startTemplates({
        now: () => NOW,
        saved: (summary, pipeline) => writer.follow(summary, pipeline),
      });
      const due = () => store.duePipelines(NOW, 1000);
      await library.publish(service(1), 'user:default/pia');
      entities.push(...Array.from({ length: 110 }, (_, n) => user(`s${n}`)));

      await pipelines.syncAll();
      await replica().sync();
      expect(watch).toHaveBeenCalledTimes(220);
      expect(await due()).toHaveLength(100);

      entities.push(user('single'));
      await pipelines.syncAll();
      expect(await due()).toHaveLength(101);

      const { id } = await knex('pipelines')
        .whereNotIn('id', await due())
        .first('id');
      await insertEvents(store, [pendingEvent(id, 1)], NOW);
      expect(await due()).toContain(id);
    });
  },
);
