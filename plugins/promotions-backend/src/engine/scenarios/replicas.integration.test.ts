import { Decision } from '@promotions/backstage-plugin-promotions-common';
import { describePostgres } from '@promotions/testkit/databases';
import {
  ADA,
  approvalGate,
  createTestEngine,
  linearPipeline,
  RITA,
  TestEngine,
  UMA,
} from '@promotions/testkit/engine';
import { Actor } from '../callers';
import { Engine } from '../createEngine';

const MINUTE = 60_000;

const person = (n: number): Actor => ({
  ref: `user:default/person-${n}`,
  kind: 'person',
  mayPromote: () => true,
});

/** Requests a promotion to dev that waits for approvals. */
async function requested(
  setup: TestEngine,
  version = '1.0.0',
): Promise<string> {
  const freight = await setup.freight(version);
  await setup.engine.createPromotion(
    setup.id,
    { stage: 'dev', freight, request: true },
    ADA,
  );
  return freight;
}

function vote(
  setup: TestEngine,
  engine: Engine,
  freight: string,
  actor: Actor,
  decision: 'approve' | 'reject' = 'approve',
): Promise<Decision> {
  return engine.approve(
    setup.id,
    { stage: 'dev', freight, gate: 'release', decision },
    actor,
  );
}

const requiringApprovals = (count: number) => ({
  pipeline: linearPipeline({ dev: [approvalGate('release', { count })] }),
});

describePostgres('concurrent requests on two replicas', databases => {
  it('start the promotion once when two users approve', async () => {
    const setup = await createTestEngine(databases, requiringApprovals(2));
    const other = await setup.replica();
    const freight = await requested(setup);
    const decisions = await Promise.all([
      vote(setup, setup.engine, freight, RITA),
      vote(setup, other, freight, UMA),
    ]);
    expect(decisions.map(({ verdict }) => verdict).sort()).toEqual([
      'Eligible',
      'Waiting',
    ]);
    expect(await setup.promotions()).toMatchObject([{ phase: 'Running' }]);
    expect(
      (await setup.timelineKinds()).filter(
        kind => kind === 'promotion.started',
      ),
    ).toHaveLength(1);
  });

  it('lose none of ten approvals', async () => {
    const setup = await createTestEngine(databases, requiringApprovals(10));
    const other = await setup.replica();
    const freight = await requested(setup);
    await Promise.all(
      Array.from({ length: 10 }, (_, n) =>
        vote(setup, n % 2 ? other : setup.engine, freight, person(n)),
      ),
    );
    expect(await setup.promotions()).toMatchObject([{ phase: 'Running' }]);
  });

  it('count repeated approvals of one user once', async () => {
    const setup = await createTestEngine(databases, requiringApprovals(2));
    const other = await setup.replica();
    const freight = await requested(setup);
    const decisions = await Promise.all(
      Array.from({ length: 8 }, (_, n) =>
        vote(setup, n % 2 ? other : setup.engine, freight, RITA),
      ),
    );
    expect(decisions.every(({ verdict }) => verdict === 'Waiting')).toBe(true);
    expect(await setup.promotions()).toMatchObject([{ phase: 'Pending' }]);
    expect(
      (await setup.timelineKinds()).filter(k => k === 'gate.approved'),
    ).toEqual(['gate.approved']);
  });

  it('start the promotion only if an approval precedes a withdrawal', async () => {
    for (let round = 0; round < 5; round++) {
      const setup = await createTestEngine(databases, requiringApprovals(2));
      const other = await setup.replica();
      const freight = await requested(setup);
      await vote(setup, setup.engine, freight, RITA);
      await Promise.all([
        setup.engine.withdrawApproval(
          setup.id,
          { stage: 'dev', freight, gate: 'release' },
          RITA,
        ),
        vote(setup, other, freight, UMA),
      ]);
      const kinds = await setup.timelineKinds();
      const [promotion] = await setup.promotions();
      const second = kinds.lastIndexOf('gate.approved');
      const withdrawn = kinds.indexOf('gate.approvalWithdrawn');
      const missing = promotion.decision.requirements.find(
        ({ id }) => id === 'release',
      )?.approval?.missing;
      expect([promotion.phase, missing]).toEqual(
        second < withdrawn ? ['Running', 0] : ['Pending', 1],
      );
    }
  });

  it('start the promotion only if an approval precedes a rejection', async () => {
    for (let round = 0; round < 5; round++) {
      const setup = await createTestEngine(databases, requiringApprovals(1));
      const other = await setup.replica();
      const freight = await requested(setup);
      await Promise.all([
        vote(setup, setup.engine, freight, RITA),
        vote(setup, other, freight, UMA, 'reject'),
      ]);
      const kinds = await setup.timelineKinds();
      const [promotion] = await setup.promotions();
      expect(promotion.phase).toBe(
        kinds.indexOf('gate.approved') < kinds.indexOf('gate.rejected')
          ? 'Running'
          : 'Pending',
      );
    }
  });

  it('never start a promotion under a freeze that is being created', async () => {
    for (let round = 0; round < 5; round++) {
      const setup = await createTestEngine(databases, requiringApprovals(1));
      const other = await setup.replica();
      const freight = await requested(setup);
      await Promise.all([
        vote(setup, setup.engine, freight, RITA),
        other.createFreeze(
          {
            name: 'incident',
            reason: 'Fire.',
            windows: [{ from: '2026-01-01T00:00:00Z' }],
          },
          UMA,
        ),
      ]);
      await setup.settle();
      const [promotion] = await setup.promotions();
      const frozen = promotion.decision.requirements.some(
        ({ kind, status }) => kind === 'freeze' && status !== 'Met',
      );
      expect(promotion.phase === 'Running' && frozen).toBe(false);
    }
  });
});

describePostgres('two replicas whose clocks differ by a minute', databases => {
  const waits = {
    pipeline: linearPipeline({
      dev: [
        { kind: 'wait' as const, name: 'slow', duration: 10 * MINUTE },
        approvalGate('release', { expiresAfter: 30 * MINUTE }),
      ],
    }),
  };

  it("start a promotion once, and only when its gates are met by the starting replica's clock", async () => {
    const setup = await createTestEngine(databases, waits);
    const ahead = await setup.replica(MINUTE);
    const freight = await requested(setup);
    await vote(setup, ahead, freight, RITA);
    const [{ createdAt }] = await setup.promotions();
    const from = Date.parse(createdAt) - 1000;
    for (let minute = 1; minute <= 12; minute++) {
      setup.advanceSeconds(60);
      const due = await setup.store.duePipelines(
        new Date(setup.clock.now.getTime() + MINUTE),
        10,
      );
      for (const id of due) {
        await Promise.all([ahead.reconcile(id), setup.engine.reconcile(id)]);
      }
    }
    const [promotion] = await setup.promotions();
    expect(promotion.phase).toBe('Running');
    const { decision, startedAt } = promotion;
    expect(decision.at).toBe(startedAt);
    expect(Date.parse(startedAt!)).toBeGreaterThanOrEqual(from + 10 * MINUTE);
    expect(decision.requirements.every(({ status }) => status === 'Met')).toBe(
      true,
    );
    expect(
      (await setup.timelineKinds()).filter(
        kind => kind === 'promotion.started',
      ),
    ).toHaveLength(1);
  });

  it("use a user's last written decision, regardless of timestamps", async () => {
    const setup = await createTestEngine(databases, requiringApprovals(1));
    const ahead = await setup.replica(MINUTE);
    const freight = await setup.freight('1.0.0');
    await vote(setup, ahead, freight, RITA, 'approve');
    await vote(setup, setup.engine, freight, RITA, 'reject');
    for (const engine of [setup.engine, ahead]) {
      const { items } = await engine.decisions(
        setup.id,
        { stage: 'dev', freight },
        ADA,
      );
      expect(items[0].verdict).toBe('Blocked');
    }
  });

  it('expire an override by their own clocks', async () => {
    const setup = await createTestEngine(databases, waits);
    const ahead = await setup.replica(MINUTE);
    const freight = await requested(setup);
    const now = setup.clock.now.getTime();
    const request = {
      stage: 'dev',
      freight,
      gates: ['slow'],
      reason: 'Now.',
      expiresAt: new Date(now + MINUTE / 2).toISOString(),
    };
    await expect(ahead.overrideGates(setup.id, request, RITA)).rejects.toThrow(
      'must be a time in the future',
    );
    await setup.engine.overrideGates(setup.id, request, RITA);
    expect(await vote(setup, ahead, freight, UMA)).toMatchObject({
      verdict: 'Waiting',
    });
    expect(await setup.promotions()).toMatchObject([{ phase: 'Pending' }]);
    expect(await vote(setup, setup.engine, freight, RITA)).toMatchObject({
      verdict: 'Eligible',
    });
    expect(await setup.promotions()).toMatchObject([{ phase: 'Running' }]);
  });
});
