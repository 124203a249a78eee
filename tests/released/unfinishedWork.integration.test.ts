import { upgradeStoredData } from '@promotions/backstage-plugin-promotions-backend/internal';
import { autoPromotionPolicy, TestApi } from '@promotions/testkit/api';
import { describeAnyDatabase } from '@promotions/testkit/databases';
import {
  ADA,
  createTestEngine,
  RITA,
  TestEngine,
} from '@promotions/testkit/engine';
import { openStored, readStored, releases, restore } from './lib/stored';
import { PEOPLE } from './record/scenario';

describe.each(releases())('unfinished work of %s', release => {
  const stored = readStored(release);
  const { pipelines, promotions, holds, overrides, freezes } = stored.rows;

  const idOf = (name: string) =>
    String(pipelines.find(pipeline => pipeline.name === name)!.id);

  /** The unfinished promotion in a stage of the pipeline `reports`. */
  const openIn = (stage: string) => {
    const found = promotions.find(
      row =>
        row.pipeline_id === idOf('reports') &&
        row.stage === stage &&
        row.finished_at === null,
    )!;
    return { id: String(found.id), freight: String(found.freight_key) };
  };

  describeAnyDatabase('continues with the current worker', databases => {
    // Nested, so that the worker stops before the outer block closes the database.
    describe('for', () => {
      // Restoring is slow, so the tests share the data. Each uses its own stage.
      let world: TestEngine;
      beforeAll(async () => {
        const database = await databases.createEmpty();
        await restore(database.knex, stored);
        const ahead = Date.parse(stored.now) - Date.now();
        world = await createTestEngine(database, {
          pipelineId: idOf('reports'),
          worker: { pollOnly: true },
          now: () => new Date(Date.now() + ahead),
          people: PEOPLE,
        });
        await upgradeStoredData(world.access);
      });
      afterAll(() => world.stop());

      const approve = (stage: string, freight: string, gate: string) =>
        world.engine.approve(
          world.id,
          { stage, freight, gate, decision: 'approve' },
          RITA,
        );

      it('a step that waits for approval, with the outputs of earlier steps', async () => {
        const promotion = openIn('dev');

        await approve('dev', promotion.freight, 'step:ask');

        const { phase, steps } = await world.waitForEnd(promotion);
        expect(phase).toBe('Succeeded');
        expect(steps.at(-1)!.output).toEqual({
          version: '1.4.2',
          by: [RITA.ref],
        });
      });

      it('a request that waits for approval', async () => {
        const promotion = openIn('prod');

        await approve('prod', promotion.freight, 'release');

        expect(await world.waitForEnd(promotion)).toMatchObject({
          phase: 'Succeeded',
          reason: 'The quarter ends.',
          requestedBy: ADA.ref,
        });
      });
    });
  });

  describeAnyDatabase('still applies', databases => {
    let api: TestApi;
    beforeAll(async () => {
      api = await openStored(await databases.createEmpty(), stored);
    });
    afterEach(() => {
      api.state.now = new Date(stored.now);
      api.state.configured.policies.length = 0;
    });

    const stageOf = async (pipelineId: unknown, stage: unknown) => {
      const { body } = await api.call('get', `/pipelines/${pipelineId}/board`);
      return body.stages.find(({ name }: { name: string }) => name === stage);
    };

    const requirement = async (
      pipelineId: unknown,
      query: { stage: unknown; freight: unknown },
      id: unknown,
    ) => {
      const { body } = await api
        .call('get', `/pipelines/${pipelineId}/decisions`)
        .query(query);
      return body.items[0].requirements.find(
        (found: { id: string }) => found.id === id,
      );
    };

    it('a promotion whose worker is gone', async () => {
      const row = promotions.find(
        ({ lease_worker, finished_at }) => lease_worker && !finished_at,
      )!;

      await api.finish(String(row.pipeline_id), String(row.stage));

      const { body } = await api.call('get', `/promotions/${row.id}`);
      expect(body.phase).toBe('Succeeded');
      const { current } = await stageOf(row.pipeline_id, row.stage);
      expect(current[0].freight).toBe(row.freight_key);
    });

    it('a hold', async () => {
      const [hold] = holds;
      api.state.configured.policies.push(autoPromotionPolicy('follow'));

      const { autoPromotion } = await stageOf(hold.pipeline_id, hold.stage);

      expect(autoPromotion).toMatchObject({
        enabled: true,
        policy: 'follow',
        reason: 'hold',
      });
    });

    it('an override of a gate', async () => {
      const [{ pipeline_id: id, stage, freight_id: freight, gate }] = overrides;

      expect(await requirement(id, { stage, freight }, gate)).toMatchObject({
        status: 'Overridden',
      });
    });

    it('a freeze, once it begins', async () => {
      const { name, windows } = freezes.at(-1)!;
      const id = idOf('podinfo');
      const [{ freight }] = (await stageOf(id, 'dev')).current;
      const freeze = () =>
        requirement(id, { stage: 'prod', freight }, `freeze/${name}`);
      expect(await freeze()).toMatchObject({ status: 'Met' });

      api.state.now = new Date(JSON.parse(String(windows))[0].from);

      expect(await freeze()).toMatchObject({ status: 'Waiting' });
    });
  });
});
