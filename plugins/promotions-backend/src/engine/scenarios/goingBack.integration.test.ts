import { Gate } from '@promotions/backstage-plugin-promotions-common';
import { hideStages } from '@promotions/backstage-plugin-promotions-common/internal';
import { describeAnyDatabase } from '@promotions/testkit/databases';
import {
  ADA,
  aFreeze,
  approvalGate,
  createTestEngine,
  linearPipeline,
  RITA,
  stageAfter,
  TestEngineOptions,
} from '@promotions/testkit/engine';
import { goodDocument, pipeline } from '@promotions/testkit/fixtures';
import { releaseActions } from '../__testUtils__/releaseActions';

const noUpstreamFailure: Gate = { kind: 'noUpstreamFailure', name: 'clean' };

const freeze = aFreeze('release', {
  stages: ['prod'],
  windows: [
    { from: '2026-01-10T13:00:00.000Z', to: '2026-01-10T14:00:00.000Z' },
  ],
});

describeAnyDatabase('rolling back', databases => {
  /** 1.0.0 and 1.1.0 have passed dev and staging; prod runs 1.0.0. */
  async function start(options: TestEngineOptions = {}) {
    const setup = await createTestEngine(databases, options);
    const team = releaseActions(setup);
    await team.release('1.0.0', 'dev', 'staging', 'prod');
    await team.release('1.1.0', 'dev', 'staging');
    return { setup, team };
  }

  it('is called a rollback in the history', async () => {
    const { setup, team } = await start();
    await team.release('1.1.0', 'prod');
    await team.release('1.0.0', 'prod');
    const { items } = await setup.store.listTimeline(setup.id, { limit: 50 });
    expect(
      items
        .filter(({ kind }) => kind.startsWith('promotion.'))
        .slice(0, 4)
        .map(({ message }) => message),
    ).toEqual([
      'The rollback of prod to 1.0.0 completed its steps.',
      'The rollback of prod to 1.0.0 started.',
      'The rollback of prod to 1.0.0 was requested.',
      'The promotion of 1.1.0 to prod completed its steps.',
    ]);
  });

  it.each([
    [undefined, ['1.1.0']],
    ['Changed', ['1.1.0', '1.2.0']],
  ] as const)(
    'rolls back a running promotion only if it wrote: %s',
    async (wrote, versions) => {
      const { setup, team } = await start();
      await team.request('1.2.0', 'dev');
      await team.request('1.0.0', 'dev');
      await team.interrupt('dev', 'Failed', wrote);
      const from = await Promise.all(versions.map(it => team.freight(it)));
      const [promotion] = await setup.promotions('dev');
      expect(promotion).toMatchObject({ phase: 'Running', rollback: { from } });
    },
  );

  it('makes a policy wait as soon as a promotion has written a lower version upstream', async () => {
    const setup = await createTestEngine(databases, {
      automatic: ['prod'],
      freezes: [{ ...freeze, windows: [{ to: '2026-01-10T14:00:00.000Z' }] }],
    });
    const team = releaseActions(setup);
    await team.release('1.1.0', 'dev', 'staging');
    await team.wait(60);
    await team.request('1.0.1', 'dev');
    await team.interrupt('dev', 'Failed', 'Changed');

    await team.wait(7_200);

    expect(await setup.promotions('prod')).toEqual([]);
  });

  it('leaves each version the color that it was created with', async () => {
    const { setup, team } = await start();
    await team.release('1.1.0', 'prod');
    await team.release('1.0.0', 'prod');
    await team.release('1.2.0', 'dev');
    const { items } = await setup.store.listFreight(setup.id, { limit: 5 });
    expect(items.map(({ colorIndex }) => colorIndex)).toEqual([2, 1, 0]);
  });

  describe('to a version that the stage has verified', () => {
    /** Inserts qa before prod, with a soak time and gates that nothing meets. */
    async function afterEdit(gates: Gate[] = [], options?: TestEngineOptions) {
      const { setup, team } = await start(options);
      await team.release('1.1.0', 'prod');
      const prod = stageAfter(
        'prod',
        ['qa'],
        [
          { kind: 'expression', name: 'never', expression: 'false' },
          { kind: 'wait', name: 'rest', duration: 86_400_000 },
          ...gates,
        ],
      );
      prod.freight[0].sources.requiredSoakTime = 86_400_000;
      const [dev, staging] = linearPipeline().stages;
      const stages = [dev, staging, stageAfter('qa', ['staging']), prod];
      await setup.store.savePipelineDocument(
        goodDocument({ pipeline: pipeline({ stages }) }),
        setup.access.now(),
      );
      return { setup, team };
    }

    it('works however the pipeline has changed', async () => {
      const { team } = await afterEdit();
      expect((await team.board('prod')).rollback).toMatchObject({
        freight: await team.freight('1.0.0'),
        verdict: 'Eligible',
      });
      const { promotion } = await team.request('1.0.0', 'prod');
      expect(promotion).toMatchObject({
        phase: 'Running',
        rollback: { from: [await team.freight('1.1.0')] },
      });
    });

    it('lets a stage that went back too far return to a newer version', async () => {
      const { setup, team } = await start();
      await team.release('1.2.0', 'dev');
      await team.release('1.0.0', 'dev');
      const soak: Gate = { kind: 'wait', name: 'soak', duration: 3_600_000 };
      await setup.store.savePipelineDocument(
        goodDocument({ pipeline: linearPipeline({ dev: [soak] }) }),
        setup.access.now(),
      );
      const { promotion } = await team.request('1.1.0', 'dev');
      expect(promotion).toMatchObject({ phase: 'Running' });
    });

    it('does not open the stage to other versions', async () => {
      const { team } = await afterEdit();
      await team.release('1.2.0', 'dev', 'staging');
      await expect(team.request('1.2.0', 'prod')).rejects.toThrow(
        'Blocked until verified in qa',
      );
    });

    it('still requires approvals and waits for a freeze', async () => {
      const { team } = await afterEdit([approvalGate('release')], {
        freezes: [freeze],
      });
      await team.wait(3_600);
      const { decision } = await team.request('1.0.0', 'prod', {
        dryRun: true,
      });
      const open = decision.requirements.filter(r => r.status === 'Waiting');
      expect(open.map(({ kind }) => kind)).toEqual(['freeze', 'approval']);
    });

    it('is refused once the version is rejected', async () => {
      const { setup, team } = await afterEdit();
      const rejection = { freight: await team.freight('1.0.0'), reason: 'CVE' };
      await setup.engine.rejectFreight(setup.id, rejection, RITA);
      await expect(team.request('1.0.0', 'prod')).rejects.toThrow('CVE');
    });

    it('is refused if the caller rules out a rollback', async () => {
      const { team } = await start();
      await expect(
        team.request('1.0.0', 'staging', { rollback: false }),
      ).rejects.toThrow('the newer version 1.1.0');
      await team.release('1.2.0', 'dev', 'staging');
      await team.request('1.2.0', 'prod');
      await expect(
        team.request('1.1.0', 'prod', { rollback: false }),
      ).rejects.toThrow('the newer version 1.2.0');
    });

    it('finds the version regardless of newer freight', async () => {
      const { setup, team } = await start();
      await team.release('1.1.0', 'prod');
      await team.freight('1.2.0');
      const snapshot = await setup.store.readSnapshot(setup.id, {
        freightLimit: 1,
      });
      expect(snapshot?.freight.map(({ id }) => team.versionOf(id))).toContain(
        '1.0.0',
      );
    });
  });

  describe('marks the version as suspect', () => {
    it('so it is not suggested, and is promoted only with a warning', async () => {
      const { team } = await start();
      await team.request('1.0.0', 'staging', { reason: 'It leaks.' });
      await team.arrive('1.0.0', 'staging');
      expect((await team.status('1.1.0')).rolledBackFrom).toMatchObject({
        staging: { by: ADA.ref, reason: 'It leaks.' },
      });
      const { suggestion } = await team.board('prod');
      expect(team.versionOf(suggestion?.freight)).toBe('1.0.0');

      const { promotion, decision } = await team.request('1.1.0', 'prod');
      expect(promotion?.phase).toBe('Running');
      expect(decision.warnings).toEqual([
        {
          kind: 'rolledBack',
          stage: 'staging',
          by: 'user:default/ada',
          reason: 'It leaks.',
          message: expect.stringMatching(/Rolled back in staging .*It leaks/),
        },
      ]);
      const hidden = hideStages(decision, ({ stage }) => stage === 'staging');
      expect(JSON.stringify(hidden.warnings)).not.toMatch(/staging|leaks|ada/);
    });

    it('so a policy promotes it only after it is verified there again', async () => {
      const setup = await createTestEngine(databases, {
        automatic: ['prod'],
        freezes: [{ ...freeze, windows: [{ to: '2026-01-10T14:00:00.000Z' }] }],
      });
      const team = releaseActions(setup);
      await team.release('1.0.0', 'dev', 'staging');
      await team.release('1.1.0', 'dev', 'staging');
      await team.release('1.0.0', 'staging');
      await team.wait(7_200);
      await team.arrive('1.0.0', 'prod');
      expect(await team.history('prod')).toEqual(['1.0.0']);
      expect((await team.board('prod')).autoPromotion.message).toBe(
        '1.1.0 was rolled back in staging.',
      );

      await team.release('1.1.0', 'staging');
      expect((await team.status('1.1.0')).rolledBackFrom).toBeUndefined();
      expect(await team.history('prod')).toEqual(['1.0.0', '1.1.0']);
    });

    it.each(['staging', 'dev'])(
      'so it fails noUpstreamFailure after a rollback in %s',
      async stage => {
        const { team } = await start({
          pipeline: linearPipeline({ prod: [noUpstreamFailure] }),
        });
        await team.release('1.0.0', stage);
        await expect(team.request('1.1.0', 'prod')).rejects.toThrow(
          `Rolled back in ${stage}`,
        );
      },
    );
  });

  describe('never results from a request that waited', () => {
    async function frozen() {
      const { setup, team } = await start({ freezes: [freeze] });
      await team.wait(3_600);
      const { promotion } = await team.request('1.1.0', 'prod', {
        request: true,
      });
      return { setup, team, waiting: promotion! };
    }
    const breakGlass = { override: ['freeze/release'], reason: 'Outage.' };

    it('while a hotfix was promoted', async () => {
      const { setup, team, waiting } = await frozen();
      await team.release('1.1.1', 'dev', 'staging');
      await team.request('1.1.1', 'prod', breakGlass);
      await team.arrive('1.1.1', 'prod');
      await team.wait(3_600);
      expect(await setup.details(waiting)).toMatchObject({
        phase: 'Aborted',
        outcome: { state: 'Superseded', message: 'Superseded by 1.1.1.' },
      });
      const { current } = await team.board('prod');
      expect(team.versionOf(current[0].freight)).toBe('1.1.1');
      expect(await setup.timelineEntries('promotion.aborted')).toMatchObject([
        { promotionId: waiting.id, actor: 'promotions' },
      ]);
    });

    it('behind a newer promotion', async () => {
      const { setup, team } = await start();
      await team.release('1.2.0', 'dev', 'staging');
      await team.request('1.2.0', 'prod');
      const { promotion } = await team.request('1.1.0', 'prod');
      await team.arrive('1.2.0', 'prod');
      expect((await setup.details(promotion!)).outcome?.state).toBe(
        'Superseded',
      );
    });

    it('unless it was meant as a rollback', async () => {
      const { setup, team } = await start();
      await team.request('1.1.0', 'prod');
      const { promotion } = await team.request('1.0.0', 'prod');
      await team.arrive('1.1.0', 'prod');
      expect((await setup.details(promotion!)).phase).toBe('Running');
    });

    it('and a version that was rolled back meanwhile is not promoted', async () => {
      const { setup, team, waiting } = await frozen();
      await team.release('1.0.0', 'staging');
      await team.wait(3_600);
      expect(await setup.details(waiting)).toMatchObject({
        phase: 'Aborted',
        message: expect.stringContaining('back after this request'),
      });
    });
  });
});
