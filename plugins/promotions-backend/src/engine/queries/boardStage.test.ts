import { describeEachDatabase } from '@promotions/testkit/databases';
import {
  ADA,
  aFreeze,
  aPolicy,
  approvalGate,
  boardStages,
  createTestEngine,
  linearPipeline,
  RITA,
} from '@promotions/testkit/engine';
import { Actor } from '../callers';

describeEachDatabase('a board stage', databases => {
  it('shows gates and freezes with their source', async () => {
    const setup = await createTestEngine(databases, {
      pipeline: linearPipeline({ dev: [approvalGate('release')] }),
      policies: [
        aPolicy('careful', {
          stages: ['dev'],
          autoRollback: true,
          gates: [approvalGate('release')],
        }),
      ],
      freezes: [aFreeze('winter', { stages: ['prod'] })],
    });
    const [dev, staging, prod] = await boardStages(setup);
    expect(dev.gates.map(({ id, policy }) => [id, policy])).toEqual([
      ['release', undefined],
      ['careful/release', 'careful'],
    ]);
    expect(dev.autoRollback).toMatchObject({
      enabled: true,
      policy: 'careful',
      message: expect.stringContaining('careful'),
    });
    expect(staging.autoRollback).toEqual({
      enabled: false,
      message: 'No policy rolls staging back automatically.',
    });
    expect(dev.freezes).toEqual([]);
    expect(prod.freezes).toMatchObject([{ name: 'winter' }]);
  });

  it('omits ended freezes from the board and from decisions', async () => {
    const [start, end] = [
      '2026-01-10T11:00:00.000Z',
      '2026-01-10T12:01:00.000Z',
    ];
    const setup = await createTestEngine(databases, {
      freezes: [
        aFreeze('past', { windows: [{ from: start, to: end }] }),
        aFreeze('nightly', {
          windows: [
            { to: end },
            { schedule: '0 0 * * *', duration: 3_600_000, timeZone: 'UTC' },
          ],
        }),
        aFreeze('coming', { windows: [{ from: '2027-01-01T00:00:00.000Z' }] }),
        aFreeze('unreadable', { windows: [{ from: 'May' }] }),
      ],
    });
    const freight = await setup.freight('1.0.0');
    const shownFreezes = async () => {
      const [{ requirements }] = (
        await setup.engine.decisions(setup.id, { stage: 'dev', freight }, ADA)
      ).items;
      return [
        (await boardStages(setup))[0].freezes.map(({ name }) => name),
        requirements.flatMap(({ id, kind }) => (kind === 'freeze' ? id : [])),
      ];
    };
    const names = ['past', 'nightly', 'coming', 'unreadable'];
    expect(await shownFreezes()).toEqual([
      names,
      names.map(name => `freeze/${name}`),
    ]);
    setup.advanceSeconds(60);
    const remaining = names.slice(1);
    expect(await shownFreezes()).toEqual([
      remaining,
      remaining.map(name => `freeze/${name}`),
    ]);
  });

  it("ignores the viewer's own approval in the viewer's decisions", async () => {
    const setup = await createTestEngine(databases, {
      pipeline: linearPipeline({ dev: [approvalGate('release')] }),
    });
    const { engine, id } = setup;
    const freight = await setup.freight('1.0.0');
    await engine.approve(
      id,
      { stage: 'dev', freight, gate: 'release', decision: 'approve' },
      ADA,
    );
    expect((await boardStages(setup))[0].suggestion?.verdict).toBe('Waiting');
    const of = async (actor: Actor) =>
      (await engine.decisions(id, { stage: 'dev', freight }, actor)).items[0]
        .verdict;
    expect([await of(ADA), await of(RITA)]).toEqual(['Waiting', 'Eligible']);
  });

  it('explains why freight waits at a control-flow stage, and until when', async () => {
    const pipeline = linearPipeline();
    pipeline.stages[0] = {
      ...pipeline.stages[0],
      targets: [],
      promotion: { ...pipeline.stages[0].promotion, steps: [] },
      gates: [{ kind: 'wait', name: 'slow', duration: 3_600_000 }],
    };
    const setup = await createTestEngine(databases, { pipeline });
    expect((await boardStages(setup))[0].autoPromotion.message).toBe(
      'Versions pass through as soon as their requirements are met.',
    );
    const freight = await setup.freight('1.0.0');
    const [gate] = await boardStages(setup);
    expect(gate.autoPromotion).toMatchObject({
      enabled: false,
      candidate: freight,
      message: expect.stringMatching(
        /cannot pass through yet\. .+ It passes through at 2026-01-10 13:00 UTC\.$/,
      ),
    });
  });
});
