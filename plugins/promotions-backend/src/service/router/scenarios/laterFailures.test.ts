import { Gate } from '@promotions/backstage-plugin-promotions-common';
import { normalizeStage } from '@promotions/backstage-plugin-promotions-common/internal';
import { describeAnyDatabase } from '@promotions/testkit/databases';
import {
  ADA,
  aFreeze,
  aPolicy,
  createTestEngine,
} from '@promotions/testkit/engine';
import { pipeline } from '@promotions/testkit/fixtures';
import { withLanding } from '../../../planner/pass/landings';
import { changePipeline } from '../../../engine/changePipeline';

const steps = [{ uses: 'compose-output', with: { done: true } }];
const GATE: Gate = { kind: 'noUpstreamFailure', name: 'upstream-failures' };
const FREEZE_END = '2026-01-10T13:00:00.000Z';

const stageAfter = (name: string, upstream?: string, more = {}) =>
  normalizeStage(
    {
      name,
      freight: [
        {
          origin: 'app',
          sources: upstream ? { stages: [upstream] } : { direct: true },
        },
      ],
      promotion: { steps },
      ...more,
    },
    { origins: ['app'] },
  );

describeAnyDatabase(
  'a request that waits for the end of a freeze',
  databases => {
    async function setUp(gates: Gate[], stagingSource: string[] = ['dev']) {
      const setup = await createTestEngine(databases, {
        pipeline: pipeline({
          stages: [
            stageAfter('dev', undefined, {
              healthy: ['Healthy'],
              verification: { tasks: [{ id: 'smoke', ...steps[0] }] },
            }),
            stageAfter('staging', stagingSource[0]),
            stageAfter('prod', 'staging'),
          ],
        }),
        policies: [aPolicy('release', { stages: ['prod'], gates })],
        freezes: [
          aFreeze('weekend', {
            stages: ['prod'],
            windows: [{ to: FREEZE_END }],
          }),
        ],
      });
      const { engine, id } = setup;
      const verify = async (phase: 'Succeeded' | 'Failed') => {
        setup.advanceSeconds(1);
        const task = (await setup.snapshot()).tasks.find(it => !it.finishedAt)!;
        await setup.finishWork({ kind: 'task', id: task.id }, phase);
        return task.runId;
      };
      const { freight } = await setup.promote('1.0.0');
      await setup.finish('dev');
      await setup.reportCondition('Healthy', 'True');
      const runId = await verify('Succeeded');
      await setup.promote('1.0.0', 'staging');
      await setup.finish('staging');
      const request = { stage: 'prod', freight: freight[0], request: true };
      await engine.createPromotion(id, request, ADA);
      return {
        ...setup,
        request: async () => (await setup.promotions('prod'))[0],
        async endFreeze() {
          setup.advanceSeconds(3600);
          await setup.settle();
        },
        fail: {
          async verification() {
            await engine.rerun(runId, { phase: 'verification' }, ADA);
            await verify('Failed');
          },
          health: () => setup.reportCondition('Healthy', 'False'),
        },
      };
    }

    it.each([
      [
        'verification',
        'Warning: the version has since failed in an earlier stage.',
      ],
      ['health', 'Warning: an earlier stage is unhealthy with the version.'],
    ] as const)(
      'warns and waits if the %s then fails two stages earlier',
      async (kind, warning) => {
        const { fail, request, endFreeze } = await setUp([]);

        await fail[kind]();

        expect((await request()).message).toContain(warning);
        await endFreeze();
        expect((await request()).request?.awaitsUpstream).toBe(true);
      },
    );

    it.each(['verification', 'health'] as const)(
      "is held by the recipe's policy if the %s fails",
      async kind => {
        const { fail, request, endFreeze } = await setUp([GATE]);

        await fail[kind]();
        await endFreeze();

        expect((await request()).phase).toBe('Pending');
      },
    );

    it.each([[[]], [[GATE]]])(
      'still waits while the failed health is unknown, with the gates %j',
      async gates => {
        const { fail, request, endFreeze, reportCondition, settle } =
          await setUp(gates);
        await fail.health();
        await endFreeze();

        await reportCondition('Healthy', 'Unknown');
        await settle();
        expect((await request()).phase).toBe('Pending');

        await reportCondition('Healthy', 'True');
        await settle();
        expect((await request()).phase).toBe('Running');
      },
    );

    it('still waits while the fix for that failure is being deployed', async () => {
      const setup = await setUp([]);
      await setup.fail.health();
      await setup.endFreeze();

      const fix = await setup.promote('1.0.1');
      await changePipeline(setup.access, setup.id, (snapshot, now) => {
        const landing = { state: 'landed' as const, at: now.toISOString() };
        const running = snapshot.promotions.find(it => it.id === fix.id)!;
        return {
          next: withLanding(snapshot, running, landing),
          result: undefined,
        };
      });
      await setup.reportCondition('Healthy', 'True');
      await setup.settle();

      expect((await setup.request()).phase).toBe('Pending');
    });

    it('is not held by the health of a stage that is not upstream', async () => {
      const { fail, request, endFreeze } = await setUp([GATE], []);

      await fail.health();
      await endFreeze();

      expect((await request()).phase).toBe('Running');
    });

    it('is not held by bad health if it goes back to an older version', async () => {
      const setup = await setUp([GATE]);
      const { engine, id } = setup;
      const {
        freight: [older],
      } = await setup.request();
      await setup.fail.health();
      await setup.endFreeze();
      const newer = { stage: 'prod', freight: await setup.freight('2.0.0') };
      await engine.clearFreight(id, newer, ADA);
      await engine.createPromotion(id, newer, ADA);
      await setup.finish('prod');

      const { decision } = await engine.createPromotion(
        id,
        { stage: 'prod', freight: older, dryRun: true },
        ADA,
      );

      expect(decision.verdict).toBe('Eligible');
    });
  },
);
