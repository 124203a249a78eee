import { automatic, createTestApi, TestApi } from '@promotions/testkit/api';
import {
  ADA,
  createTestEngine,
  RITA,
  TestEngine,
} from '@promotions/testkit/engine';
import { describeEachDatabase } from '@promotions/testkit/databases';
import { entitiesOf, readStored, restore } from './lib/stored';

const stored = readStored('ec5b227');
const { pipelines, promotions } = stored.rows;

const idOf = (name: string) =>
  String(pipelines.find(pipeline => pipeline.name === name)!.id);

/** What had not ended in that stage. */
const openIn = (name: string, stage: string) => {
  const found = promotions.find(
    row =>
      row.pipeline_id === idOf(name) &&
      row.stage === stage &&
      row.finished_at === null,
  )!;
  return { id: String(found.id), freight: String(found.freight_key) };
};

jest.setTimeout(60_000);

describeEachDatabase('what ec5b227 had under way', databases => {
  const restored = async () => {
    const database = await databases.createEmpty();
    await restore(database.knex, stored);
    return database;
  };

  describe('goes on with the worker of today:', () => {
    let world: TestEngine;
    beforeEach(async () => {
      const ahead = Date.parse(stored.now) - Date.now();
      world = await createTestEngine(await restored(), {
        pipelineId: idOf('reports'),
        worker: { pollOnly: true },
        now: () => new Date(Date.now() + ahead),
        people: {
          owners: ['group:default/team-reports'],
          members: { 'group:default/team-reports': [ADA.ref, RITA.ref] },
        },
      });
    });
    afterEach(() => world.stop());

    const approve = (stage: string, freight: string, gate: string) =>
      world.engine.approve(
        world.id,
        { stage, freight, gate, decision: 'approve' },
        RITA,
      );

    it('a step that asks people, with what the steps before it gave', async () => {
      const promotion = openIn('reports', 'dev');

      await approve('dev', promotion.freight, 'step:ask');

      const { phase, steps } = await world.waitForEnd(promotion);
      expect(phase).toBe('Succeeded');
      expect(steps.at(-1)!.output).toEqual({
        version: '1.4.2',
        by: [RITA.ref],
      });
    });

    it('a request that waits for its approval', async () => {
      const promotion = openIn('reports', 'prod');

      await approve('prod', promotion.freight, 'release');

      expect(await world.waitForEnd(promotion)).toMatchObject({
        phase: 'Succeeded',
        reason: 'The quarter ends.',
        requestedBy: ADA.ref,
      });
    });
  });

  describe('still counts:', () => {
    let api: TestApi;
    beforeEach(async () => {
      api = await createTestApi(await restored(), {
        pipeline: null,
        entities: entitiesOf(stored),
      });
      api.state.now = new Date(stored.now);
    });

    const stageOf = async (name: string, stage: string) => {
      const { body } = await api.call('get', `/pipelines/${idOf(name)}/board`);
      return body.stages.find(
        (found: { name: string }) => found.name === stage,
      );
    };
    const currentIn = async (name: string, stage: string) =>
      (await stageOf(name, stage)).current[0].freight;

    const requirement = async (
      name: string,
      stage: string,
      freight: string,
      id: string,
    ) => {
      const { body } = await api
        .call('get', `/pipelines/${idOf(name)}/decisions`)
        .query({ stage, freight });
      return body.items[0].requirements.find(
        (found: { id: string }) => found.id === id,
      );
    };

    it('a promotion whose worker is gone', async () => {
      const { id, freight } = openIn('ledger', 'staging');

      await api.finish(idOf('ledger'), 'staging');

      const { body } = await api.call('get', `/promotions/${id}`);
      expect(body.phase).toBe('Succeeded');
      expect(await currentIn('ledger', 'staging')).toBe(freight);
    });

    it('a hold', async () => {
      api.state.configured.policies.push(automatic('follow'));

      const { autoPromotion } = await stageOf('search', 'staging');

      expect(autoPromotion).toMatchObject({
        enabled: true,
        policy: 'follow',
        reason: 'hold',
      });
    });

    it('an override of a gate', async () => {
      const freight = await currentIn('billing', 'prod');

      expect(
        await requirement('billing', 'prod', freight, 'release'),
      ).toMatchObject({ status: 'Overridden' });
    });

    it('a freeze, once it begins', async () => {
      const freight = await currentIn('podinfo', 'staging');
      const freeze = () =>
        requirement('podinfo', 'prod', freight, 'freeze/year-end');
      expect(await freeze()).toMatchObject({ status: 'Met' });

      api.state.now = new Date('2030-12-20T00:00:00.000Z');

      expect(await freeze()).toMatchObject({ status: 'Waiting' });
    });
  });
});
