import * as fc from 'fast-check';
import {
  aPromotion,
  aRequest,
  aSnapshot,
  aStage,
  HOUR,
  minutesAgo,
  NOW,
  someFreight,
  verifiedIn,
} from '@promotions/testkit/snapshots';
import {
  Approval,
  CurrentFreight,
  FreightRequest,
  FreightWithStatus,
  Gate,
  PipelineSnapshot,
  StageRun,
} from '../../model';
import { selectCandidates } from './selectCandidates';

const policy = { enabled: true, policy: 'fast-lane' };
const hold = {
  stage: 'prod',
  origin: 'app',
  by: 'user:default/ada',
  at: minutesAgo(1),
};

const runs = (
  stage: string,
  freight: string,
  origin = 'app',
): CurrentFreight => ({ stage, origin, freight, since: minutesAgo(30) });

const old = someFreight('f1', { createdAt: minutesAgo(30) });
const mid = someFreight('f2', { createdAt: minutesAgo(20) });
const fresh = someFreight('f3', { createdAt: minutesAgo(10) });

/** Verified in prod's upstream. */
const ready = (freight: FreightWithStatus): FreightWithStatus => ({
  ...freight,
  status: { ...freight.status, verifiedIn: verifiedIn({ staging: 0 }) },
});

function select(
  freight: FreightWithStatus[],
  options: Partial<PipelineSnapshot> & {
    sources?: Partial<FreightRequest['sources']>;
    gates?: Gate[];
    manual?: boolean;
  } = {},
) {
  const { sources, gates, manual, ...rest } = options;
  const prod = aStage('prod', {
    freight: [aRequest(sources ?? { stages: ['staging'] })],
    gates,
    manual,
  });
  const snapshot = aSnapshot([aStage('staging'), prod], {
    freight,
    autoPromotion: { prod: policy },
    ...rest,
  });
  const [candidate] = selectCandidates({ snapshot, stage: prod, now: NOW });
  return candidate;
}

describe('the policy candidate', () => {
  it('is the newest eligible freight, and names the policy', () => {
    expect(select([ready(old), ready(mid), fresh])).toEqual({
      origin: 'app',
      policy: 'fast-lane',
      promote: 'f2',
      candidate: 'f2',
      message: 'alias-f2 is the newest version of app that is ready for prod.',
    });
  });

  it('breaks ties by the greater ID', () => {
    const twin = someFreight('f9', { createdAt: mid.createdAt });
    expect(select([ready(twin), ready(mid)]).promote).toBe('f9');
  });

  it('is never older than the current freight, even if that is rejected', () => {
    const rejected = ready(
      someFreight('f2', {
        createdAt: mid.createdAt,
        status: {
          rejections: [{ reason: 'CVE', by: hold.by, at: minutesAgo(1) }],
        },
      }),
    );
    expect(
      select([ready(old), rejected, fresh], { current: [runs('prod', 'f2')] }),
    ).toMatchObject({
      promote: null,
      reason: 'none',
      message:
        'alias-f3 is not ready for prod. Blocked until verified in staging.',
    });
  });

  it('must also pass the gates', () => {
    const gates: Gate[] = [
      { kind: 'expression', name: 'old', expression: "freight.id == 'f1'" },
    ];
    expect(select([ready(old), ready(mid)], { gates }).promote).toBe('f1');
  });

  it('is null if nothing is eligible', () => {
    expect(select([fresh])).toMatchObject({
      promote: null,
      candidate: null,
      reason: 'none',
    });
    expect(select([])).toMatchObject({
      reason: 'none',
      message: 'No versions of app yet.',
    });
  });

  it('is the current freight if nothing is newer', () => {
    expect(select([old], { current: [runs('prod', 'f1')] })).toMatchObject({
      promote: null,
      candidate: 'f1',
      reason: 'current',
      message: 'alias-f1 is current in prod. There is no newer version.',
    });
  });

  it.each<[string, Gate[], string]>([
    [
      'the waiting gate',
      [{ kind: 'lock', name: 'database', lock: 'db' }],
      'alias-f2 is not ready for prod. database: Waiting for lock db.',
    ],
    [
      'an unmet gate before a waiting one',
      [
        { kind: 'wait', name: 'rest', duration: 7 * 24 * HOUR },
        { kind: 'expression', name: 'risk', expression: 'false' },
      ],
      'alias-f2 is not ready for prod. risk: false is false.',
    ],
  ])('names %s if nothing is eligible', (_, gates, message) => {
    expect(
      select([ready(old), ready(mid)], {
        gates,
        locks: [
          {
            lock: 'db',
            pipelineId: 'p2',
            entityRef: 'component:default/billing',
            stage: 'prod',
            promotionId: 'x',
            since: minutesAgo(3),
          },
        ],
      }),
    ).toMatchObject({ promote: null, reason: 'none', message });
  });

  it("counts any user's approval, because no user is the requester", () => {
    const gates: Gate[] = [
      {
        kind: 'approval',
        name: 'release',
        count: 1,
        from: [],
        preventSelfApproval: true,
      },
    ];
    const approval = (by: string): Approval => ({
      stage: 'prod',
      freight: 'f1',
      gate: 'release',
      by,
      decision: 'approve',
      at: minutesAgo(1),
    });
    expect(
      select([ready(old)], { gates, approvals: [approval(hold.by)] }).promote,
    ).toBe('f1');
  });

  it('is chosen per origin', () => {
    const prod = aStage('prod', {
      freight: [aRequest({}, 'app'), aRequest({}, 'config')],
    });
    const config = someFreight('c1', { origin: 'config' });
    const snapshot = aSnapshot([prod], {
      freight: [old, config],
      autoPromotion: { prod: policy },
      holds: [hold],
      promotions: [aPromotion('prod', 'f1', 'Running')],
    });
    expect(
      selectCandidates({ snapshot, stage: prod, now: NOW }).map(
        ({ origin, promote, reason }) => ({ origin, promote, reason }),
      ),
    ).toEqual([
      { origin: 'app', promote: null, reason: 'hold' },
      { origin: 'config', promote: 'c1', reason: undefined },
    ]);
  });

  describe('with MatchUpstream', () => {
    const sources = {
      stages: ['staging'],
      selection: 'MatchUpstream' as const,
    };

    it("is the upstream's current freight, even if newer freight exists", () => {
      expect(
        select([ready(old), ready(mid), ready(fresh)], {
          sources,
          current: [runs('staging', 'f2')],
        }).promote,
      ).toBe('f2');
    });

    it('can be older than the current freight', () => {
      expect(
        select([ready(old), ready(mid)], {
          sources,
          current: [runs('staging', 'f1'), runs('prod', 'f2')],
        }),
      ).toMatchObject({
        promote: 'f1',
        message: 'alias-f1 is current in staging.',
      });
    });

    it('is not older than a version that was adopted after a restore', () => {
      const adopted = ready(mid);
      const prod = {
        replacedAt: adopted.createdAt,
        destination: '',
        adopted: true,
      };
      const status = { ...adopted.status, baselineOf: { prod } };

      expect(
        select([ready(old), { ...adopted, status }], {
          sources,
          current: [runs('staging', 'f1'), runs('prod', 'f2')],
        }).promote,
      ).toBeNull();
    });

    it('must be eligible', () => {
      expect(
        select([ready(old), mid], {
          sources,
          current: [runs('staging', 'f2')],
        }),
      ).toMatchObject({
        promote: null,
        reason: 'none',
        message:
          'alias-f2 is current in staging, but is not ready for prod. Blocked until verified in staging.',
      });
    });

    it.each<[string, FreightWithStatus]>([
      ['eligible', ready(old)],
      ['no longer eligible', old],
    ])('is reported as current if %s', (_, freight) => {
      expect(
        select([freight], {
          sources,
          current: [runs('staging', 'f1'), runs('prod', 'f1')],
        }),
      ).toMatchObject({
        reason: 'current',
        message: 'alias-f1 is current in both prod and staging.',
      });
    });

    it('is null while the upstream is empty', () => {
      expect(select([ready(old)], { sources })).toMatchObject({
        promote: null,
        reason: 'none',
        message: 'No version of app in staging.',
      });
    });

    it.each([[[]], [['staging', 'qa']]])(
      'is null if the upstreams are %j',
      stages => {
        expect(
          select([ready(old)], {
            sources: { ...sources, stages },
            current: [runs('staging', 'f1')],
          }),
        ).toMatchObject({
          promote: null,
          reason: 'none',
          message: 'prod needs exactly one upstream stage to follow.',
        });
      },
    );
  });
});

describe('a candidate is skipped', () => {
  it('if no policy enables automatic promotion', () => {
    expect(select([ready(old)], { autoPromotion: {} })).toEqual({
      origin: 'app',
      promote: null,
      candidate: null,
      reason: 'policy',
      message: 'No policy promotes to prod automatically.',
    });
    expect(
      select([ready(old)], {
        autoPromotion: { prod: { enabled: false, policy: 'careful' } },
      }),
    ).toMatchObject({
      reason: 'policy',
      policy: 'careful',
      message: 'Policy careful disables automatic promotion to prod.',
    });
  });

  it('if the stage is manual, regardless of policy', () => {
    expect(select([ready(old)], { manual: true })).toMatchObject({
      promote: null,
      reason: 'policy',
      message: 'The pipeline document allows only manual promotion to prod.',
    });
  });

  it('while the stage is on hold, but remains the candidate', () => {
    expect(
      select([ready(old)], { holds: [{ ...hold, reason: 'Broken' }] }),
    ).toMatchObject({
      promote: null,
      candidate: 'f1',
      reason: 'hold',
      message: 'Automation is paused in prod: Broken.',
    });
    expect(select([ready(old)], { holds: [hold] }).message).toBe(
      'Automation is paused in prod.',
    );
  });

  it('not for a hold on another stage or origin', () => {
    expect(
      select([ready(old)], {
        holds: [
          { ...hold, stage: 'staging' },
          { ...hold, origin: 'config' },
        ],
      }).promote,
    ).toBe('f1');
  });

  it.each<['Pending' | 'Running', string]>([
    ['Pending', 'A promotion of alias-f1 to prod is pending.'],
    ['Running', 'alias-f1 is being promoted to prod.'],
  ])('while any promotion of the origin is %s', (phase, message) => {
    expect(
      select([ready(old), ready(mid)], {
        promotions: [aPromotion('prod', 'f1', phase)],
      }),
    ).toMatchObject({ promote: null, reason: 'inFlight', message });
  });

  it.each<['Pending' | 'Running', string]>([
    ['Pending', 'A rollback of prod to alias-f1 is pending.'],
    ['Running', 'prod is rolling back to alias-f1.'],
  ])('while a rollback is %s', (phase, message) => {
    const rollback = { ...aPromotion('prod', 'f1', phase), rollbackOf: 'f2' };
    expect(
      select([ready(old), ready(mid)], { promotions: [rollback] }),
    ).toMatchObject({ message });
  });

  it('while a set that includes the origin is being promoted', () => {
    const both = { freight: ['c1', 'f1'] };
    expect(
      select([ready(old), someFreight('c1', { origin: 'config' })], {
        promotions: [aPromotion('prod', 'f1', 'Running', both)],
      }),
    ).toMatchObject({
      reason: 'inFlight',
      message: 'alias-c1 and alias-f1 are being promoted to prod.',
    });
  });

  it('while unknown freight is being promoted', () => {
    expect(
      select([ready(old)], {
        promotions: [aPromotion('prod', '0123456789abcdef', 'Running')],
      }),
    ).toMatchObject({
      reason: 'inFlight',
      message: '0123456 is being promoted to prod.',
    });
  });

  it('not for a promotion to another stage', () => {
    expect(
      select([ready(old)], {
        promotions: [aPromotion('staging', 'f1', 'Running')],
      }).promote,
    ).toBe('f1');
  });

  it('if it is already current', () => {
    expect(
      select([ready(old), fresh], { current: [runs('prod', 'f1')] }),
    ).toMatchObject({
      promote: null,
      candidate: 'f1',
      reason: 'current',
      message:
        'alias-f1 is already current in prod. alias-f3 is not ready for prod. Blocked until verified in staging.',
    });
  });

  it.each<['Failed' | 'Errored' | 'Aborted']>([
    ['Failed'],
    ['Errored'],
    ['Aborted'],
  ])(
    'after its promotion ended as %s, without falling back to older freight',
    phase => {
      expect(
        select([ready(old), ready(mid)], {
          promotions: [aPromotion('prod', 'f2', phase)],
        }),
      ).toMatchObject({
        promote: null,
        candidate: 'f2',
        reason: 'failed',
        message: `The last promotion of alias-f2 to prod ${
          phase === 'Aborted' ? 'was aborted' : 'failed'
        } and is not retried automatically.`,
      });
    },
  );

  it('after it failed in the stage, even if its promotion succeeded', () => {
    const run: StageRun = {
      id: 'r1',
      stage: 'prod',
      freight: 'f2',
      state: 'Failed',
      deploy: 'Succeeded',
      verification: 'Failed',
      promotionTasks: 'Deprecated',
      round: 1,
      message: 'The verification task smoke failed.',
      startedAt: minutesAgo(8),
      finishedAt: minutesAgo(7),
    };
    const tried = (failed: StageRun[]) =>
      select([ready(old), ready(mid)], {
        promotions: [aPromotion('prod', 'f2', 'Succeeded')],
        runs: failed,
      });
    expect(tried([run])).toMatchObject({
      promote: null,
      candidate: 'f2',
      reason: 'failed',
      message: 'alias-f2 failed in prod and is not retried automatically.',
    });
    const healed: StageRun = {
      ...run,
      state: 'Succeeded',
      verification: 'Succeeded',
      promotionTasks: 'Warning',
    };
    expect(tried([healed]).promote).toBe('f2');
  });

  it('not for a failure before a successful attempt', () => {
    const first = aPromotion('prod', 'f1', 'Failed', {
      id: 'p1',
      createdAt: minutesAgo(9),
    });
    const second = aPromotion('prod', 'f1', 'Succeeded', {
      id: 'p2',
      createdAt: minutesAgo(8),
    });
    expect(select([ready(old)], { promotions: [first, second] }).promote).toBe(
      'f1',
    );
    expect(
      select([ready(old)], {
        promotions: [
          { ...first, createdAt: second.createdAt },
          { ...second, createdAt: first.createdAt },
        ],
      }).reason,
    ).toBe('failed');
  });

  it('for the first of several reasons', () => {
    const all = {
      holds: [hold],
      promotions: [
        aPromotion('prod', 'f1', 'Running'),
        aPromotion('prod', 'f2', 'Failed'),
      ],
      current: [runs('prod', 'f1')],
    };
    const freight = [ready(old), ready(mid)];
    expect(select(freight, { ...all, autoPromotion: {} }).reason).toBe(
      'policy',
    );
    expect(select(freight, all).reason).toBe('hold');
    expect(select(freight, { ...all, holds: [] }).reason).toBe('inFlight');
    expect(
      select(freight, {
        ...all,
        holds: [],
        promotions: all.promotions.slice(1),
      }).reason,
    ).toBe('failed');
  });
});

describe('selecting', () => {
  it('does not depend on input order', async () => {
    const freight = fc.uniqueArray(
      fc.record({
        id: fc.constantFrom('a', 'b', 'c', 'd', 'e', 'f'),
        minutes: fc.integer({ min: 0, max: 3 }),
        verified: fc.boolean(),
      }),
      { selector: ({ id }) => id },
    );
    await fc.assert(
      fc.property(
        freight.chain(list =>
          fc.tuple(
            fc.constant(list),
            fc.shuffledSubarray(list, { minLength: list.length }),
          ),
        ),
        fc.constantFrom('a', 'b', undefined),
        ([list, shuffled], current) => {
          const build = (items: typeof list) =>
            select(
              items.map(({ id, minutes, verified }) => {
                const item = someFreight(id, {
                  createdAt: minutesAgo(minutes),
                });
                return verified ? ready(item) : item;
              }),
              { current: current ? [runs('prod', current)] : [] },
            );
          expect(build(shuffled)).toEqual(build(list));
        },
      ),
    );
  });
});
