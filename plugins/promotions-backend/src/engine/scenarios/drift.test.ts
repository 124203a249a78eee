import { ConfigReader } from '@backstage/config';
import { StageDocument } from '@promotions/backstage-plugin-promotions-common';
import { describeAnyDatabase } from '@promotions/testkit/databases';
import {
  ADA,
  aPolicy,
  createTestEngine,
  singleStagePipeline,
} from '@promotions/testkit/engine';
import { goodDocument } from '@promotions/testkit/fixtures';
import { readConfig } from '../../service/config';
import { releaseActions } from '../__testUtils__/releaseActions';

const steps = [{ uses: 'compose-output', with: {} }];
const targets = [{ name: 'dev' }];

describeAnyDatabase('drift', databases => {
  /** dev has run 1.0.0 and runs 2.0.0. The grace period is the default minute. */
  async function start() {
    const setup = await createTestEngine(databases, {
      policies: [aPolicy('safe', { autoRollback: true })],
      pipeline: singleStagePipeline({
        stage: { targets, promotion: { steps } },
      }),
    });
    const dev = releaseActions(setup);
    await dev.release('1.0.0', 'dev');
    await dev.release('2.0.0', 'dev');
    const outcome = async () => {
      const [{ id }] = await setup.promotions('dev');
      return (await setup.engine.getPromotion(id)).outcome?.state;
    };
    return { setup, dev, outcome };
  }

  it.each(['Succeeded', 'Failed'] as const)(
    'is not repaired by a deployment that has only started, and ends as %s',
    async phase => {
      const { setup, dev, outcome } = await start();
      await dev.report('1.0.0', 'dev');
      await dev.request('2.0.0', 'dev');
      await dev.report('2.0.0', 'dev', 'Started');
      await setup.finish('dev');
      expect(await outcome()).toBe('Deploying');

      await dev.report('2.0.0', 'dev', phase);
      expect(await outcome()).toBe(phase);
    },
  );

  it('does not hide a failed deployment', async () => {
    const { setup, dev, outcome } = await start();
    await dev.request('3.0.0', 'dev');
    await setup.finish('dev');
    await dev.report('3.0.0', 'dev', 'Failed');
    await dev.report('hand-built', 'dev');
    expect(await outcome()).toBe('Failed');

    await dev.wait(60);
    expect((await dev.history('dev')).at(-1)).toBe('2.0.0');
  });

  it('has the whole grace period for its repair after an earlier failure', async () => {
    const { setup, dev, outcome } = await start();
    await dev.report('2.0.0', 'dev', 'Failed');
    await dev.report('hand-built', 'dev');
    await dev.wait(600);
    await dev.request('2.0.0', 'dev');
    await setup.finish('dev');
    await dev.wait(30);
    await dev.report('2.0.0', 'dev');

    expect(await dev.history('dev')).toEqual(['1.0.0', '2.0.0', '2.0.0']);
    expect(await outcome()).toBe('Succeeded');
  });

  it('from an interrupted promotion is rolled back once, even if that fails', async () => {
    const { setup, dev, outcome } = await start();
    await dev.request('3.0.0', 'dev');
    await dev.report('3.0.0', 'dev');
    await dev.interrupt('dev', 'Failed', 'Changed');
    await dev.wait(60);
    await setup.finish('dev');
    expect(await outcome()).toBe('Deploying');

    await dev.report('2.0.0', 'dev', 'Failed');
    await dev.wait(600);
    expect(await outcome()).toBe('Failed');
    expect((await dev.history('dev')).slice(2)).toEqual(['3.0.0', '2.0.0']);
  });

  it('is repaired with the tasks that the repair has authorized', async () => {
    const production = { name: 'production', owns: { targets: ['dev'] } };
    const { environments } = readConfig(
      new ConfigReader({ promotions: { environments: [production] } }),
    );
    const verifying = (edition: number) =>
      singleStagePipeline({
        stage: {
          targets,
          promotion: { steps },
          verification: { tasks: [{ ...steps[0], with: { edition } }] },
        },
      });
    const setup = await createTestEngine(databases, {
      pipeline: verifying(1),
      environments: () => environments,
    });
    const dev = releaseActions(setup);
    await dev.release('1.0.0', 'dev');
    const [{ id, runId }] = (await setup.snapshot()).tasks;
    await setup.finishWork({ kind: 'task', id }, 'Failed');
    await dev.report('hand-built', 'dev');

    const edited = goodDocument({ pipeline: verifying(2) });
    await setup.store.savePipelineDocument(edited, setup.clock.now);
    await dev.release('1.0.0', 'dev');

    expect((await dev.board('dev')).run?.environment).toBe('production');
    const [task] = await setup.store.listTasks(runId, { round: 2 });
    expect(task.readOnly).toBeUndefined();
  });

  describe('in a set', () => {
    async function promoteSet(stage: Partial<StageDocument> = {}) {
      const setup = await createTestEngine(databases, {
        pipeline: singleStagePipeline({
          origins: ['app', 'chart'],
          stage: { targets, promotion: { steps, together: true }, ...stage },
        }),
      });
      const { engine, id } = setup;
      const create = async (origin: string, version: string) => {
        const artifacts = [{ kind: 'generic' as const, name: origin, version }];
        const created = await engine.createFreight(
          id,
          { origin, artifacts },
          ADA,
        );
        return created.freight.id;
      };
      const request = {
        stage: 'dev',
        freight: await create('app', '1.0.0'),
        with: [await create('chart', '5.0.0')],
      };
      const promote = async () => {
        await engine.createPromotion(id, request, ADA);
        await setup.finish('dev');
      };
      await promote();
      const runs = async () =>
        (await setup.snapshot()).runs.map(run => `${run.state} ${run.round}`);
      return { setup, dev: releaseActions(setup), promote, runs };
    }

    it('does not hide the failed deployment of a member', async () => {
      const { dev, runs } = await promoteSet();
      await dev.report('1.0.0', 'dev');
      await dev.report('5.0.0', 'dev', 'Failed');
      await dev.report('hand-built', 'dev');
      expect(await runs()).toEqual(['Failed 1', 'Failed 1']);
    });

    it('is repaired with one new verification for all members', async () => {
      const { setup, dev, promote, runs } = await promoteSet({
        verification: { tasks: steps },
      });
      const deployAndVerify = async () => {
        await dev.report('1.0.0', 'dev');
        await dev.report('5.0.0', 'dev');
        const { tasks } = await setup.snapshot();
        const open = tasks.filter(({ state }) => state === 'Pending');
        expect(open).toHaveLength(1);
        await setup.finishWork({ kind: 'task', id: open[0].id });
      };
      await deployAndVerify();
      await dev.report('hand-built', 'dev');
      await promote();
      expect(await runs()).toEqual(['Progressing 2', 'Progressing 2']);

      await deployAndVerify();
      expect(await runs()).toEqual(['Succeeded 2', 'Succeeded 2']);
    });
  });
});
