import {
  ConditionWatch,
  Promotion,
  StageDocument,
} from '@promotions/backstage-plugin-promotions-common';
import { instantName } from '@promotions/backstage-plugin-promotions-common/internal';
import { describeAnyDatabase } from '@promotions/testkit/databases';
import {
  ADA,
  createTestEngine,
  singleStagePipeline,
  until,
} from '@promotions/testkit/engine';
import { runnerOf } from '../../execution/worker/__testUtils__/work';
import { releaseActions } from '../__testUtils__/releaseActions';

const steps = [{ uses: 'compose-output', with: {} }];
const targets = [{ name: 'dev' }];

describeAnyDatabase('promoting the current version again', databases => {
  async function start(stage: Partial<StageDocument> = {}, origins?: string[]) {
    const setup = await createTestEngine(databases, {
      pipeline: singleStagePipeline({
        origins,
        stage: {
          targets,
          promotion: { steps },
          verification: { tasks: steps },
          ...stage,
        },
      }),
    });
    const dev = releaseActions(setup);
    const finish = async (
      change?: Promotion['desiredState'],
      checks: ConditionWatch[] = [],
    ) => {
      setup.advanceSeconds(1);
      const [promotion] = await setup.promotions('dev');
      const work = { kind: 'promotion', id: promotion.id } as const;
      const lease = await setup.store.claimWork(
        work,
        'w',
        setup.access.now(),
        9_000,
      );
      await setup.engine.finishPromotion(promotion, lease!.fence, 'Succeeded', {
        healthChecks: checks,
        desiredState: change,
      });
      return promotion;
    };
    const promote = async (...args: Parameters<typeof finish>) => {
      await dev.request('1.0.0', 'dev');
      return finish(...args);
    };
    const verify = async (phase: 'Succeeded' | 'Failed' = 'Succeeded') => {
      setup.advanceSeconds(1);
      const open = (await setup.snapshot()).tasks.filter(
        it => it.state === 'Pending',
      );
      expect(open).toHaveLength(1);
      await setup.finishWork({ kind: 'task', id: open[0].id }, phase);
    };
    const release = async (phase?: 'Failed') => {
      const promotion = await promote('Changed');
      await dev.report('1.0.0', 'dev');
      await verify(phase);
      return promotion;
    };
    const outcome = async (promotion: Promotion) =>
      (await setup.details(promotion)).outcome!;
    const state = async (promotion: Promotion) =>
      (await outcome(promotion)).state;
    const announced = async () =>
      (await setup.knex('outbox').where({ kind: 'notification' }).orderBy('id'))
        .map(row => JSON.parse(row.entry))
        .filter(({ kind }) => kind === 'release.succeeded')
        .map(({ promotionId }) => promotionId);
    return {
      setup,
      dev,
      finish,
      promote,
      verify,
      release,
      outcome,
      state,
      announced,
    };
  }

  it('names the earlier verification if nothing changed', async () => {
    const { setup, promote, release, outcome } = await start();
    const first = await release();
    const [{ finishedAt }] = (await setup.snapshot()).runs;
    expect(await outcome(await promote())).toMatchObject({
      state: 'Succeeded',
      message: `Nothing changed. Showing the verification of promotion ${
        first.id
      } (${instantName(finishedAt!)}). The verification task task-1 succeeded.`,
    });
  });

  it('waits for a new report, verifies again, and counts one deployment', async () => {
    const { setup, dev, promote, verify, release, state, announced } =
      await start();
    const first = await release();
    const deployments = await setup.knex('deployments');
    const again = await promote('Changed');
    expect(await state(again)).toBe('Deploying');
    await dev.report('1.0.0', 'dev');
    expect(await state(again)).toBe('Verifying');
    await verify();
    expect(await state(again)).toBe('Succeeded');
    expect(await setup.knex('deployments')).toEqual(deployments);
    expect((await setup.details(again)).desiredState).toBeUndefined();

    const [run] = (await setup.snapshot()).runs;
    await setup.engine.rerun(run.id, {}, { ...ADA, permitted: {} });
    await verify();
    expect(await announced()).toEqual([first.id, again.id]);
  });

  it('verifies after five minutes if no target reports again', async () => {
    const { setup, dev, promote, verify, release, state } = await start();
    await release();
    const again = await promote('Unknown');
    await dev.wait(299);
    expect(await state(again)).toBe('Deploying');
    await dev.wait(1);
    await verify('Failed');
    expect(await state(again)).toBe('Failed');
    const { items } = await setup.store.listTimeline(setup.id, { limit: 50 });
    expect(items.find(it => it.kind === 'stage.failed')?.promotionId).toBe(
      again.id,
    );
  });

  it('needs only a new health check after a step has synced', async () => {
    const { dev, promote, release, state } = await start();
    await release();
    await dev.health('dev', 'True');
    const check = {
      type: 'Healthy',
      uses: 'http',
      config: {},
      timeout: 1_000,
      every: 1_000,
      ttl: 60_000,
      blocking: true,
    };
    const again = await promote('Unknown', [check]);
    expect(await state(again)).toBe('Deploying');
    await dev.health('dev', 'True');
    expect(await state(again)).toBe('Verifying');
  });

  it('replaces a failed verification', async () => {
    const { dev, promote, verify, release, state, announced } = await start();
    await release('Failed');
    expect(await state(await promote())).toBe('Failed');
    const again = await promote('Changed');
    await dev.report('1.0.0', 'dev');
    await verify();
    expect(await state(again)).toBe('Succeeded');
    expect(await announced()).toEqual([again.id]);
  });

  it('does not fail on the report of an earlier deployment until the deadline', async () => {
    const { dev, promote, state } = await start();
    await promote('Changed');
    await dev.report('1.0.0', 'dev', 'Failed');
    const again = await promote('Changed');
    expect(await state(again)).toBe('Deploying');
    await dev.wait(300);
    expect(await state(again)).toBe('Failed');
  });

  it('keeps a failed deployment until a report if the effect is unknown', async () => {
    const { dev, promote, verify, state, announced } = await start();
    await promote('Changed');
    await dev.report('1.0.0', 'dev', 'Failed');
    const again = await promote('Unknown');
    expect(await state(again)).toBe('Failed');
    await dev.report('1.0.0', 'dev');
    await verify();
    expect(await announced()).toEqual([again.id]);
  });

  it('cancels tasks that test the earlier deployment', async () => {
    const { setup, dev, promote, verify, state } = await start();
    await promote('Changed');
    await dev.report('1.0.0', 'dev');
    const [{ id }] = (await setup.snapshot()).tasks;
    const again = await promote('Changed');
    expect(await setup.engine.getTask(id)).toMatchObject({
      state: 'Deprecated',
    });
    await dev.report('1.0.0', 'dev');
    await verify();
    expect(await state(again)).toBe('Succeeded');
  });

  it('follows the new run after a rollback on the target', async () => {
    const { dev, promote, verify, release, state, announced } = await start();
    await dev.release('0.9.0', 'dev');
    await verify();
    await release();
    await dev.report('0.9.0', 'dev');
    await dev.wait(600);
    expect((await dev.status('1.0.0')).rolledBackFrom).toHaveProperty('dev');
    const again = await promote('Unknown');
    await dev.report('1.0.0', 'dev');
    await verify();
    expect(await state(again)).toBe('Succeeded');
    expect((await announced()).slice(2)).toEqual([again.id]);
  });

  it('verifies a set once', async () => {
    const { setup, finish, verify, state } = await start(
      { targets: undefined, promotion: { steps, together: true } },
      ['app', 'chart'],
    );
    const create = async (origin: string, version: string) => {
      const artifacts = [{ kind: 'generic' as const, name: origin, version }];
      return (
        await setup.engine.createFreight(setup.id, { origin, artifacts }, ADA)
      ).freight.id;
    };
    const chart = await create('chart', '5.0.0');
    // The last promotion has a new member, whose run verifies the stage.
    for (const version of ['1.0.0', '1.0.0', '2.0.0']) {
      const request = {
        stage: 'dev',
        freight: await create('app', version),
        with: [chart],
      };
      await setup.engine.createPromotion(setup.id, request, ADA);
      const promotion = await finish('Changed');
      await verify();
      expect(await state(promotion)).toBe('Succeeded');
    }
  });

  const revision = 'a'.repeat(40);
  it.each([
    ['publishes a revision', { left: [{ revision }] }, {}, 2],
    ['has an unknown effect', {}, {}, 2],
    ['finds its revision', { left: [{ revision, unchanged: true }] }, {}, 1],
    ['is passive', {}, { passive: true }, 1],
  ])('if a step %s', async (_, result, declared, rounds) => {
    const setup = await createTestEngine(databases, {
      now: () => new Date(),
      pipeline: singleStagePipeline({
        stage: {
          promotion: { steps: [{ uses: 'deploy' }] },
          verification: { tasks: steps },
        },
      }),
    });
    setup.startWorker({
      runners: [
        runnerOf(
          'deploy',
          () => ({ status: 'Succeeded', ...result }),
          declared,
        ),
      ],
    });
    const release = async () => {
      const promotion = await setup.promote('1.0.0');
      return until(async () => {
        const details = await setup.details(promotion);
        return details.outcome?.state === 'Succeeded' && details;
      });
    };
    try {
      await release();
      expect((await release()).run?.round).toBe(rounds);
    } finally {
      await setup.stop();
    }
  });
});
