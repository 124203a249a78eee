import {
  aRequest,
  aSnapshot,
  aStage,
  currentlyIn,
  MINUTE,
  minutesAgo,
  NOW,
  someFreight,
  verifiedIn,
} from '@promotions/testkit/snapshots';
import { CurrentFreight, FreightWithStatus } from '../../model';
import { suggestFreight } from './suggestFreight';

const prod = aStage('prod', { freight: [aRequest({ stages: ['staging'] })] });

const old = someFreight('f1', { createdAt: minutesAgo(30) });
const mid = someFreight('f2', { createdAt: minutesAgo(20) });
const fresh = someFreight('f3', { createdAt: minutesAgo(10) });

const ready = (freight: FreightWithStatus): FreightWithStatus => ({
  ...freight,
  status: { ...freight.status, verifiedIn: verifiedIn({ staging: 0 }) },
});

const runs = (freight: string, origin = 'app'): CurrentFreight => ({
  stage: 'prod',
  origin,
  freight,
  since: minutesAgo(5),
});

const suggest = (
  freight: FreightWithStatus[],
  current: CurrentFreight[] = [],
) =>
  suggestFreight({
    snapshot: aSnapshot([aStage('staging'), prod], { freight, current }),
    stage: prod,
    now: NOW,
  });

describe('suggestFreight', () => {
  it('suggests the newest eligible freight', () => {
    expect(suggest([ready(old), ready(mid), fresh])).toMatchObject({
      freight: { id: 'f2' },
      decision: { freight: 'f2', verdict: 'Eligible' },
      current: false,
      message: 'alias-f2 is ready for prod.',
    });
  });

  it('suggests the newest freight with a reason if none is eligible', () => {
    expect(suggest([old, mid])).toMatchObject({
      freight: { id: 'f2' },
      decision: { freight: 'f2', verdict: 'Blocked' },
      current: false,
      message:
        'alias-f2 is not ready for prod. Blocked until verified in staging.',
    });
  });

  it('prefers freight that waits for approval to newer blocked freight', () => {
    const gated = aStage('prod', {
      freight: [aRequest({ stages: ['staging'] })],
      gates: [
        {
          kind: 'approval',
          name: 'release',
          count: 1,
          from: [],
          preventSelfApproval: false,
        },
      ],
    });
    const suggested = (freight: FreightWithStatus[]) =>
      suggestFreight({
        snapshot: aSnapshot([aStage('staging'), gated], {
          freight,
          current: [runs('f1')],
        }),
        stage: gated,
        now: NOW,
      })?.decision;
    expect(suggested([ready(old), ready(mid), fresh])).toMatchObject({
      freight: 'f2',
      verdict: 'Waiting',
    });
    expect(suggested([ready(old), ready(mid), ready(fresh)])?.freight).toBe(
      'f3',
    );
    expect(suggested([ready(old), mid, fresh])?.freight).toBe('f3');
  });

  it('suggests newer freight even if only older freight is eligible', () => {
    expect(
      suggest([ready(old), ready(mid), fresh], [runs('f2')]),
    ).toMatchObject({
      decision: { freight: 'f3', verdict: 'Blocked' },
      current: false,
    });
  });

  it('suggests the current freight if nothing is newer', () => {
    expect(suggest([ready(old), ready(mid)], [runs('f2')])).toMatchObject({
      decision: { freight: 'f2', verdict: 'Eligible' },
      current: true,
      message: 'alias-f2 is current in prod. There is no newer version.',
    });
  });

  it('returns undefined without freight of a requested origin', () => {
    expect(suggest([])).toBeUndefined();
    expect(suggest([someFreight('c1', { origin: 'config' })])).toBeUndefined();
  });

  it('evaluates the promotion as requested by the actor', () => {
    const gated = aStage('prod', {
      gates: [
        {
          kind: 'approval',
          name: 'release',
          count: 1,
          from: [],
          preventSelfApproval: true,
        },
      ],
    });
    const snapshot = aSnapshot([gated], {
      freight: [old],
      approvals: [
        {
          stage: 'prod',
          freight: 'f1',
          gate: 'release',
          by: 'user:default/ada',
          decision: 'approve',
          at: minutesAgo(1),
        },
      ],
    });
    const suggested = (actor: string | undefined) => {
      const suggestion = suggestFreight({
        snapshot,
        stage: gated,
        now: NOW,
        actor,
      });
      return [suggestion?.decision.verdict, suggestion?.message];
    };
    expect(suggested('user:default/ada')).toEqual([
      'Waiting',
      expect.stringMatching(/^alias-f1 is not ready for prod\. release: /),
    ]);
    const enters = ['Eligible', 'alias-f1 is ready for prod.'];
    expect(suggested('user:default/bob')).toEqual(enters);
    expect(suggested(undefined)).toEqual(enters);
  });

  describe('older freight, if the newest is rejected', () => {
    const staging = aStage('staging', {
      freight: [aRequest({ stages: ['dev'] })],
    });
    const rejections = [
      { reason: 'CVE-1', by: 'user:default/ada', at: minutesAgo(1) },
    ];
    const rejected = { ...fresh, status: { ...fresh.status, rejections } };

    it.each([
      ['every stage has passed it over', {}, ['dev', 'staging'], 'f1'],
      ['dev has passed it over', {}, ['dev'], 'f1'],
      ['staging has passed it over', { dev: 9 }, ['dev', 'staging'], 'f1'],
      ['it can still enter staging', { dev: 9 }, ['dev'], 'f2'],
      ['it can still enter dev', {}, [], 'f2'],
    ])('and %s', (_, verified, runningRejected, expected) => {
      const status = { ...mid.status, verifiedIn: verifiedIn(verified) };
      const snapshot = aSnapshot([aStage('dev'), staging, prod], {
        freight: [old, { ...mid, status }, rejected],
        current: [
          runs('f1'),
          ...runningRejected.map(stage => ({ ...runs('f3'), stage })),
        ],
      });
      expect(
        suggestFreight({ snapshot, stage: prod, now: NOW })?.freight.id,
      ).toBe(expected);
    });

    it.each([
      ['Any', 'f2'],
      ['All', 'f1'],
    ] as const)(
      'and %s of two stages must verify it',
      (availabilityStrategy, expected) => {
        const stage = aStage('prod', {
          freight: [
            aRequest({ stages: ['staging', 'qa'], availabilityStrategy }),
          ],
        });
        const snapshot = aSnapshot([aStage('staging'), aStage('qa'), stage], {
          freight: [old, ready(mid), rejected],
          current: [runs('f1'), { ...runs('f3'), stage: 'qa' }],
        });
        expect(suggestFreight({ snapshot, stage, now: NOW })?.freight.id).toBe(
          expected,
        );
      },
    );
  });

  it('does not suggest rejected freight', () => {
    const stage = aStage('prod');
    const rejections = [
      { reason: 'CVE-1', by: 'user:default/ada', at: minutesAgo(1) },
    ];
    const snapshot = aSnapshot([stage], {
      freight: [someFreight('f1', { status: { rejections } })],
    });
    expect(suggestFreight({ snapshot, stage, now: NOW })).toBeUndefined();
  });

  it.each<[string, Partial<FreightWithStatus['status']>, string]>([
    [
      'is soaking',
      {
        verifiedIn: verifiedIn({ staging: 0 }),
        currentlyIn: currentlyIn({ staging: 20 }),
      },
      'Soaking for 1h in staging.',
    ],
  ])('adds no requirement name for freight that %s', (_, status, why) => {
    const stage = aStage('prod', {
      freight: [
        aRequest({ stages: ['staging'], requiredSoakTime: 60 * MINUTE }),
      ],
    });
    const freight = someFreight('f1', { status });
    const snapshot = aSnapshot([aStage('staging'), stage], {
      freight: [freight],
    });
    expect(suggestFreight({ snapshot, stage, now: NOW })?.message).toBe(
      `alias-f1 is not ready for prod. ${why}`,
    );
  });

  it('suggests the newest freight across origins', () => {
    const both = aStage('prod', {
      freight: [aRequest({}, 'app'), aRequest({}, 'config')],
    });
    const config = someFreight('c1', {
      origin: 'config',
      createdAt: minutesAgo(15),
    });
    const suggested = (current: CurrentFreight[]) =>
      suggestFreight({
        snapshot: aSnapshot([both], { freight: [mid, config], current }),
        stage: both,
        now: NOW,
      });
    expect(suggested([])).toMatchObject({
      freight: { id: 'c1' },
      current: false,
    });
    expect(suggested([runs('f2'), runs('c1', 'config')])).toMatchObject({
      freight: { id: 'c1' },
      current: true,
    });
  });

  it('suggests freight of any requested origin', () => {
    const both = aStage('prod', {
      freight: [aRequest({}, 'app'), aRequest({}, 'config')],
    });
    const config = someFreight('c1', {
      origin: 'config',
      createdAt: minutesAgo(40),
    });
    expect(
      suggestFreight({
        snapshot: aSnapshot([both], {
          freight: [old, config],
          current: [runs('f1')],
        }),
        stage: both,
        now: NOW,
      }),
    ).toMatchObject({ decision: { freight: 'c1', verdict: 'Eligible' } });
  });
});
