import {
  aCondition,
  aRequest,
  aSnapshot,
  aStage,
  HOUR,
  MINUTE,
  minutesAgo,
  NOW,
  someFreight,
  verifiedIn,
} from '@promotions/testkit/snapshots';
import { Gate, Override } from '../../model';
import { createDecider, createEligibility } from './decide';
import { gateFingerprint } from './fingerprint';
import { GateEvaluator } from './GateEvaluator';
import { SnapshotIndex } from '../lookup/SnapshotIndex';

const never: Gate = { kind: 'expression', name: 'no', expression: 'false' };
const always: Gate = { kind: 'expression', name: 'yes', expression: 'true' };
const wait: Gate = { kind: 'wait', name: 'rest', duration: 2 * HOUR };
const release: Gate = {
  kind: 'approval',
  name: 'release',
  count: 1,
  from: [],
  preventSelfApproval: true,
};
const approval = {
  stage: 'prod',
  freight: 'f1',
  gate: 'release',
  by: 'user:default/ada',
  decision: 'approve' as const,
  at: minutesAgo(5),
};

describe('createEligibility', () => {
  it('does not leave a message-less result in the cache', () => {
    const closed: Gate = {
      kind: 'window',
      name: 'hours',
      allow: [{ from: minutesAgo(-30), to: minutesAgo(-90) }],
      deny: [],
    };
    const prod = aStage('prod', { gates: [closed] });
    const snapshot = aSnapshot([prod], { freight: [someFreight('f1')] });
    const [freight] = snapshot.freight;
    expect(createEligibility(snapshot, NOW)(prod, freight)).toBe(false);
    const { requirements } = createDecider(snapshot, NOW)(prod, freight);
    expect(requirements.at(-1)?.message).toContain('12:30');
  });

  const override = (gate: Gate): Override => ({
    id: 'o1',
    stage: 'prod',
    freight: 'f1',
    gate: gate.name,
    fingerprint: gateFingerprint(gate),
    by: 'user:default/ada',
    reason: 'Outage',
    at: minutesAgo(5),
    expiresAt: minutesAgo(-30),
  });

  it.each<[string, Gate[], Override[], string | undefined, boolean, boolean]>([
    ['with no gates', [], [], undefined, true, true],
    ['where the freight is unavailable', [], [], undefined, false, false],
    ['whose gates are met', [always, always], [], undefined, true, true],
    ['with an unmet last gate', [always, never], [], undefined, true, false],
    ['with an unmet first gate', [never, always], [], undefined, true, false],
    ['with a waiting gate', [wait], [], undefined, true, false],
    [
      'with an overridden gate',
      [never],
      [override(never)],
      undefined,
      true,
      true,
    ],
    [
      'with only one of two gates overridden',
      [never, wait],
      [override(never)],
      undefined,
      true,
      false,
    ],
    ['with an approval', [release], [], undefined, true, true],
    [
      'with an approval by another user',
      [always, release],
      [],
      'user:default/eve',
      true,
      true,
    ],
    [
      'with a self-approval',
      [always, release],
      [],
      'user:default/ada',
      true,
      false,
    ],
  ])(
    'agrees with the decision for a stage %s',
    (_which, gates, overrides, actor, available, eligible) => {
      const prod = aStage('prod', {
        gates,
        freight: [aRequest({ stages: ['staging'] })],
      });
      const freight = someFreight('f1', {
        status: available ? { verifiedIn: verifiedIn({ staging: 0 }) } : {},
      });
      const snapshot = aSnapshot([aStage('staging'), prod], {
        freight: [freight],
        overrides,
        approvals: [approval],
      });
      expect(createEligibility(snapshot, NOW, { actor })(prod, freight)).toBe(
        eligible,
      );
      expect(
        createDecider(snapshot, NOW, { actor })(prod, freight).verdict ===
          'Eligible',
      ).toBe(eligible);
    },
  );

  it('skips expensive gates if approvals are missing', () => {
    const prod = aStage('prod', { gates: [always, wait, release] });
    const freight = ['f2', 'f3', 'f4'].map(id => someFreight(id));
    const snapshot = aSnapshot([prod], { freight });
    const spy = jest.spyOn(GateEvaluator.prototype, 'isPassed');
    const mayEnter = createEligibility(snapshot, NOW);
    expect(freight.some(item => mayEnter(prod, item))).toBe(false);
    // `always` is shared by all freight, so it runs first.
    expect(spy).toHaveBeenCalledTimes(2 * freight.length);
    spy.mockRestore();
  });
});

describe('SnapshotIndex', () => {
  it('lists freight by origin, newest first', () => {
    const freight = [
      someFreight('old', { createdAt: minutesAgo(9) }),
      someFreight('db', { origin: 'db' }),
      someFreight('new', { createdAt: minutesAgo(1) }),
    ];
    const index = new SnapshotIndex(aSnapshot([aStage('dev')], { freight }));
    const ids = (origin: string) =>
      index.newestFirst(origin).map(({ id }) => id);
    expect(ids('app')).toEqual(['new', 'old']);
    expect(ids('db')).toEqual(['db']);
    expect(ids('none')).toEqual([]);
    expect(index.newestFirst('app')).toBe(index.newestFirst('app'));
  });

  it('returns the current freight, and empty results for unknown keys', () => {
    const index = new SnapshotIndex(
      aSnapshot([aStage('dev')], {
        current: [
          { stage: 'dev', origin: 'app', freight: 'f1', since: minutesAgo(9) },
        ],
      }),
    );
    expect(index.current('dev', 'app')).toBe('f1');
    expect(index.current('dev', 'db')).toBeUndefined();
    expect(index.conditions('dev', 'Ready')).toEqual([]);
    expect(index.promotions('dev')).toEqual([]);
    expect(index.inFlight('dev', 'f1')).toEqual([]);
    expect(index.approvals('dev', 'f1')).toEqual([]);
    expect(index.checks('dev', 'f1')).toEqual([]);
    expect(index.holders('lock')).toEqual([]);
    expect(index.dependencies('dependsOn', 'dev')).toEqual([]);
  });

  it('lists expiring conditions, earliest first', () => {
    const ready = (target: string, minutes?: number) =>
      aCondition('dev', 'Ready', 'True', {
        target,
        ...(minutes !== undefined && { expiresAt: minutesAgo(-minutes) }),
      });
    const [late, never_, soon] = [ready('a', 9), ready('b'), ready('c', 1)];
    const index = new SnapshotIndex(
      aSnapshot([aStage('dev')], { conditions: [late, never_, soon] }),
    );
    expect(index.expiring()).toEqual([
      { condition: soon, expiry: NOW.getTime() + MINUTE },
      { condition: late, expiry: NOW.getTime() + 9 * MINUTE },
    ]);
  });
});
