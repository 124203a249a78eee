import {
  aPromotion,
  HOUR,
  MINUTE,
  minutesAgo,
  someFreight,
} from '@promotions/testkit/snapshots';
import {
  createDecider,
  gateFingerprint,
  CheckAnswer,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  ApprovalGate,
  CheckGate,
} from '@promotions/backstage-plugin-promotions-common';
import { checkDueTimes } from './dueChecks';
import { applyToSnapshot, noChanges } from './changes';
import { completedCheck, findCheckQuery, unreachableCheck } from './checks';
import { automatic, changed, gated, later, pass } from './__testUtils__/line';
import { watchedDecisions } from './watched';

const SECOND = 1_000;

const calendar: CheckGate = {
  kind: 'check',
  name: 'calendar',
  uses: 'http',
  config: {},
  ttl: 5 * MINUTE,
  timeout: 10 * SECOND,
  giveUpAfter: HOUR,
};

const release: ApprovalGate = {
  kind: 'approval',
  name: 'release',
  count: 1,
  from: [],
  preventSelfApproval: true,
};

const CALENDAR = { stage: 'prod', freight: 'f1', gate: 'calendar' };

const requested = (gates = [calendar] as Parameters<typeof gated>[0]) =>
  gated(gates, {
    freight: [someFreight('f1')],
    promotions: [aPromotion('prod', 'f1', 'Pending')],
  });

const dueChecks = (of: ReturnType<typeof pass>) =>
  of.asks.map(({ askAgainAt: _askAgainAt, ...ask }) => ask);

/** Completes the pass's checks with a result or an error. */
function complete(
  of: ReturnType<typeof pass>,
  now: Date,
  answer: { status: string } | { error: string },
) {
  const checks = of.asks.map(ask => {
    const question = findCheckQuery(of.snapshot, ask)!;
    return 'error' in answer
      ? unreachableCheck(question, answer.error, now)
      : completedCheck(question, answer, now);
  });
  return applyToSnapshot(of.snapshot, { ...noChanges(), checks });
}

describe('a check', () => {
  it('is claimed once for a pending promotion', () => {
    const first = pass(requested());
    expect(first.asks).toEqual([
      { ...CALENDAR, askAgainAt: later(40 * SECOND).toISOString() },
    ]);
    expect(first.changes.checks).toEqual([
      {
        ...CALENDAR,
        fingerprint: gateFingerprint(calendar),
        failures: 0,
        unansweredSince: later(0).toISOString(),
        askAgainAt: later(40 * SECOND).toISOString(),
      },
    ]);
    const second = pass(first.snapshot, later(SECOND));
    expect(second.asks).toEqual([]);
    expect(changed(second)).toEqual([]);
  });

  it('is retried when its claim expires', () => {
    const first = pass(requested());
    expect(first.wakeAt).toBe(later(40 * SECOND).toISOString());
    const again = pass(first.snapshot, later(40 * SECOND));
    expect(dueChecks(again)).toEqual([CALENDAR]);
    // `unansweredSince` keeps the time of the first attempt.
    expect(again.changes.checks[0].unansweredSince).toBe(
      later(0).toISOString(),
    );
  });

  it('starts the promotion once it passes', () => {
    const answered = complete(pass(requested()), later(SECOND), {
      status: 'True',
    });
    const { changes } = pass(answered, later(SECOND));
    expect(changes.promotionsUpdated).toEqual([
      expect.objectContaining({ phase: 'Running' }),
    ]);
  });

  it('runs again after its TTL', () => {
    const answered = complete(pass(requested()), later(0), { status: 'False' });
    const still = pass(answered, later(5 * MINUTE - 1));
    expect(still.asks).toEqual([]);
    expect(still.wakeAt).toBe(later(5 * MINUTE).toISOString());
    expect(dueChecks(pass(still.snapshot, later(5 * MINUTE)))).toEqual([
      CALENDAR,
    ]);
  });

  it('is retried with backoff until it gives up', () => {
    let { snapshot } = requested() && pass(requested());
    const first = pass(requested());
    snapshot = complete(first, later(SECOND), { error: 'No route.' });
    const pauses: number[] = [];
    let now = SECOND;
    for (let n = 0; n < 12; n++) {
      const next = Date.parse(pass(snapshot, later(now)).wakeAt!);
      pauses.push(next - later(now).getTime());
      now = next - later(0).getTime();
      const again = pass(snapshot, later(now));
      expect(dueChecks(again)).toEqual([CALENDAR]);
      snapshot = complete(again, later(now), { error: 'No route.' });
    }
    expect(pauses.slice(0, 4)).toEqual([5, 10, 20, 40].map(s => s * SECOND));
    expect(Math.max(...pauses)).toBe(5 * MINUTE);
    expect(snapshot.checks).toMatchObject([
      { failures: 13, error: 'No route.', unansweredSince: minutesAgo(0) },
    ]);
    const { promotions } = pass(snapshot, later(HOUR)).snapshot;
    expect(promotions[0].message).toContain(
      'No response from the http check for 1h',
    );
  });

  it('runs immediately if the gate has changed', () => {
    const answered = complete(pass(requested()), later(0), { status: 'False' });
    const other = {
      ...answered,
      pipeline: requested([{ ...calendar, config: { url: 'other' } }]).pipeline,
    };
    const again = pass(other, later(SECOND));
    expect(dueChecks(again)).toEqual([CALENDAR]);
    expect(again.changes.checks[0]).not.toHaveProperty('answer');
    expect(again.changes.checks[0].unansweredSince).toBe(
      later(SECOND).toISOString(),
    );
  });

  it('does not run before it is reached, or if it is overridden', () => {
    expect(pass(requested([release, calendar])).asks).toEqual([]);
    const overridden = {
      ...requested(),
      overrides: [
        {
          id: 'o1',
          ...CALENDAR,
          fingerprint: gateFingerprint(calendar),
          by: 'user:default/rita',
          reason: 'It is down.',
          at: minutesAgo(1),
          expiresAt: minutesAgo(-60),
        },
      ],
    };
    expect(pass(overridden).asks).toEqual([]);
  });

  it('is due immediately if it has never run', () => {
    const snapshot = requested();
    const context = {
      snapshot: snapshot,
      now: later(0),
      newId: () => 'id',
      decide: createDecider(snapshot, later(0)),
    };
    expect(checkDueTimes(context, watchedDecisions(context))).toEqual([
      later(0).toISOString(),
    ]);
  });

  it('gives up after giveUpAfter, even before the next retry', () => {
    const hasty = { ...calendar, giveUpAfter: 20 * SECOND };
    const first = pass(requested([hasty]));
    expect(first.wakeAt).toBe(later(20 * SECOND).toISOString());
    expect(
      pass(first.snapshot, later(20 * SECOND)).snapshot.promotions[0].message,
    ).toContain('No response from the http check for 20s');
  });

  it('runs for the next policy candidate', () => {
    const snapshot = gated([calendar], {
      freight: [
        someFreight('f1'),
        someFreight('f0', { createdAt: minutesAgo(90) }),
      ],
      autoPromotion: automatic('prod'),
    });
    expect(dueChecks(pass(snapshot))).toEqual([CALENDAR]);
  });

  it('runs for the suggested freight once it is reached', () => {
    const offered = { freight: [someFreight('f1')] };
    expect(dueChecks(pass(gated([calendar], offered)))).toEqual([CALENDAR]);
    expect(pass(gated([release, calendar], offered)).asks).toEqual([]);
  });

  it('runs for new freight while older freight is suggested', () => {
    const older = someFreight('f1');
    const { checks } = complete(
      pass(gated([calendar], { freight: [older] })),
      later(0),
      { status: 'True' },
    );
    const freight = [older, { ...someFreight('f2'), createdAt: minutesAgo(1) }];
    const next = pass(gated([calendar], { freight, checks }), later(SECOND));
    expect(dueChecks(next)).toEqual([{ ...CALENDAR, freight: 'f2' }]);
  });

  it('runs when an earlier wait ends', () => {
    const waits = gated(
      [{ kind: 'wait', name: 'settle', duration: 2 * HOUR }, calendar],
      { freight: [someFreight('f1')] },
    );
    const early = pass(waits);
    expect(early.asks).toEqual([]);
    expect(early.wakeAt).toBe(later(HOUR).toISOString());
    expect(dueChecks(pass(early.snapshot, later(HOUR)))).toEqual([CALENDAR]);
  });
});

describe('findCheckQuery', () => {
  const first = pass(requested());
  const [ask] = first.asks;
  const withStored = (check: Partial<CheckAnswer>) => ({
    ...first.snapshot,
    checks: [{ ...first.snapshot.checks[0], ...check }],
  });

  it('matches by stage, freight and gate', () => {
    const [known] = first.snapshot.checks;
    const [prod] = first.snapshot.pipeline.stages;
    const more = {
      ...first.snapshot,
      pipeline: {
        ...first.snapshot.pipeline,
        stages: [{ ...prod, name: 'dev', gates: [] }, prod],
      },
      freight: [someFreight('f0'), ...first.snapshot.freight],
      checks: [{ ...known, gate: 'other', askAgainAt: minutesAgo(9) }, known],
    };
    expect(findCheckQuery(more, ask)).toMatchObject({
      stage: { name: 'prod' },
      freight: { id: 'f1' },
      known: { gate: 'calendar' },
    });
  });

  it('returns the input while the claim is valid', () => {
    expect(findCheckQuery(first.snapshot, ask)).toMatchObject({
      stage: { name: 'prod' },
      freight: { id: 'f1' },
      check: calendar,
    });
  });

  it.each([
    [
      'another worker has completed it',
      withStored({ askAgainAt: minutesAgo(-9) }),
    ],
    ['the gate has changed', withStored({ fingerprint: 'other' })],
    ['no claim is stored', { ...first.snapshot, checks: [] }],
    [
      'the gate was removed',
      { ...first.snapshot, pipeline: gated([]).pipeline },
    ],
    ['the freight was removed', { ...first.snapshot, freight: [] }],
  ])('returns undefined if %s', (_, snapshot) => {
    expect(findCheckQuery(snapshot, ask)).toBeUndefined();
  });
});
