import { StepRecord } from '@promotions/backstage-plugin-promotions-common';
import {
  findRolloutProblem,
  retryDelay,
  stepLimits,
  StepLimits,
  timesOutAt,
  whyAbandoned,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  AttemptResult,
  resetStep,
  endAttempt,
  endStep,
  isTimedOut,
  startAttempt,
  timeOut,
} from './transitions';

const now = new Date('2026-01-10T12:00:00.000Z');
const nowIso = now.toISOString();
const later = (seconds: number) =>
  new Date(now.getTime() + seconds * 1000).toISOString();

function aStep(overrides: Partial<StepRecord> = {}): StepRecord {
  return {
    index: 0,
    id: 'a',
    uses: 'a',
    state: 'Pending',
    attempts: 0,
    consecutiveErrors: 0,
    ...overrides,
  };
}

describe('stepLimits', () => {
  it("prefers the step's limits, then the runner's, then the defaults", () => {
    expect(stepLimits({ retry: {} })).toEqual({
      errorThreshold: 1,
      timeout: undefined,
    });
    expect(
      stepLimits({ retry: {} }, { errorThreshold: 3, timeout: 5 }),
    ).toEqual({ errorThreshold: 3, timeout: 5, excludesWindows: true });
    expect(
      stepLimits(
        { retry: { errorThreshold: 2, timeout: 7 } },
        { errorThreshold: 3, timeout: 5 },
      ),
    ).toEqual({ errorThreshold: 2, timeout: 7 });
  });

  it('excludes a freeze from any timeout of a step that waits for a merge', () => {
    expect(
      stepLimits({ uses: 'git-merge-pr', retry: { timeout: 7 } }),
    ).toMatchObject({ excludesWindows: true });
  });
});

describe('retryDelay', () => {
  it('doubles from a second to a minute', () => {
    expect([1, 2, 3, 6, 7, 8, 1000].map(retryDelay)).toEqual([
      1_000, 2_000, 4_000, 32_000, 60_000, 60_000, 60_000,
    ]);
  });
});

describe('startAttempt', () => {
  it('counts the attempt and keeps the first start time', () => {
    const first = startAttempt(aStep(), now);
    expect(first).toMatchObject({
      state: 'Running',
      attempts: 1,
      startedAt: nowIso,
    });
    const second = startAttempt(
      { ...first, wakeAt: nowIso },
      new Date(later(60)),
    );
    expect(second).toMatchObject({ attempts: 2, startedAt: nowIso });
    expect(second.wakeAt).toBeUndefined();
  });

  it('does not count an interrupted attempt as a failure', () => {
    const interrupted = startAttempt(aStep({ consecutiveErrors: 1 }), now);
    expect(startAttempt(interrupted, now)).toMatchObject({
      attempts: 2,
      consecutiveErrors: 1,
    });
  });

  it('counts attempts without a result until one returns', () => {
    const twice = startAttempt(startAttempt(aStep(), now), now);
    expect(twice.unanswered).toBe(2);
    const answered = endAttempt(
      twice,
      { status: 'Running', retryAfterMs: 1_000 },
      { errorThreshold: 1 },
      now,
    );
    expect(answered.unanswered).toBeUndefined();
    expect(startAttempt(answered, now)).toMatchObject({
      attempts: 3,
      unanswered: 1,
    });
  });
});

describe('whyAbandoned', () => {
  it.each([
    [undefined, false],
    [9, false],
    [10, true],
  ])('after %s attempts without a result: %s', (unanswered, abandoned) => {
    expect(whyAbandoned({ unanswered }) !== undefined).toBe(abandoned);
  });

  it('reports the number of attempts', () => {
    expect(whyAbandoned({ unanswered: 12 })).toMatch(/started 12 times/);
  });

  it('keeps the cause of the last interruption', () => {
    expect(whyAbandoned({ unanswered: 10, message: 'No disk.' })).toMatch(
      /Last message: No disk\.$/,
    );
  });
});

describe('endAttempt', () => {
  const limits: StepLimits = { errorThreshold: 3 };
  const running = (overrides: Partial<StepRecord> = {}) =>
    aStep({ state: 'Running', attempts: 1, startedAt: nowIso, ...overrides });

  it.each<[string, Partial<StepRecord>, AttemptResult, Partial<StepRecord>]>([
    [
      'ends the step on success',
      {},
      { status: 'Succeeded', message: 'ok', output: { x: 1 } },
      {
        state: 'Succeeded',
        finishedAt: nowIso,
        message: 'ok',
        output: { x: 1 },
      },
    ],
    [
      'lets a runner skip its step',
      {},
      { status: 'Skipped', message: 'nothing to do' },
      { state: 'Skipped', finishedAt: nowIso },
    ],
    [
      'retries below the threshold',
      {},
      { status: 'Errored', message: 'no' },
      {
        state: 'Running',
        consecutiveErrors: 1,
        wakeAt: later(1),
        message: 'no',
      },
    ],
    [
      'counts a returned failure like a thrown one',
      { consecutiveErrors: 1 },
      { status: 'Failed' },
      { state: 'Running', consecutiveErrors: 2, wakeAt: later(2) },
    ],
    [
      'ends with the last result at the threshold',
      { consecutiveErrors: 2 },
      { status: 'Failed' },
      { state: 'Failed', consecutiveErrors: 3, finishedAt: nowIso },
    ],
    [
      'does not retry a terminal failure',
      {},
      { status: 'Failed', terminal: true },
      { state: 'Failed', consecutiveErrors: 1, finishedAt: nowIso },
    ],
    [
      'does not retry a terminal error',
      {},
      { status: 'Errored', terminal: true },
      { state: 'Errored', consecutiveErrors: 1 },
    ],
    [
      'waits and resets the error count on Running',
      { consecutiveErrors: 2 },
      { status: 'Running', retryAfterMs: 5_000, message: 'open' },
      {
        state: 'Running',
        consecutiveErrors: 0,
        wakeAt: later(5),
        message: 'open',
      },
    ],
    [
      'waits at least a second',
      {},
      { status: 'Running', retryAfterMs: 0 },
      { wakeAt: later(1) },
    ],
    [
      'waits at most an hour',
      {},
      { status: 'Running', retryAfterMs: Infinity },
      { wakeAt: later(3600) },
    ],
  ])('%s', (_name, before, result, after) => {
    expect(endAttempt(running(before), result, limits, now)).toMatchObject(
      after,
    );
  });

  it('wakes at the timeout if that comes first', () => {
    const short: StepLimits = { errorThreshold: 3, timeout: 500 };
    for (const result of [
      { status: 'Errored' } as const,
      { status: 'Running', retryAfterMs: 60_000 } as const,
    ]) {
      expect(endAttempt(running(), result, short, now).wakeAt).toBe(later(0.5));
    }
  });
});

describe('timeOut', () => {
  const hour: StepLimits = { errorThreshold: 1, timeout: 3_600_000 };
  it.each<[string | undefined, StepLimits, boolean]>([
    ['2026-01-10T10:59:59.000Z', hour, true],
    ['2026-01-10T11:00:00.000Z', hour, true],
    ['2026-01-10T11:00:00.001Z', hour, false],
    ['2026-01-10T10:59:59.000Z', { errorThreshold: 1 }, false],
    [undefined, hour, false],
  ])('started at %s with %j has timed out: %s', (startedAt, limits, over) => {
    const step = aStep({ state: 'Running', startedAt });
    expect(isTimedOut(step, limits, now)).toBe(over);
  });

  it('does not apply to a step that has not started', () => {
    expect(timesOutAt({}, hour)).toBeUndefined();
  });

  it('includes the last message, if any', () => {
    expect(timeOut(aStep({ state: 'Running' }), hour, now).message).toBe(
      'The step timed out after 1h.',
    );
    const step = aStep({ state: 'Running', message: 'It is open.' });
    expect(timeOut(step, hour, now)).toMatchObject({
      state: 'Errored',
      message: 'The step timed out after 1h. Last message: It is open.',
      finishedAt: nowIso,
    });
  });
});

describe('endStep', () => {
  it('sets the message and clears wakeAt', () => {
    expect(
      endStep(aStep({ wakeAt: nowIso }), 'Aborted', 'By hand.', now),
    ).toEqual(
      aStep({ state: 'Aborted', message: 'By hand.', finishedAt: nowIso }),
    );
  });
});

describe('resetStep', () => {
  it('resets everything except the attempt count', () => {
    const place = { target: 'eu', bundle: 'deploy', name: 'Edit' };
    const started = startAttempt(aStep(place), now);
    const ended = endAttempt(
      started,
      { status: 'Succeeded', message: 'Done.', output: { a: 1 } },
      { errorThreshold: 1 },
      now,
    );
    expect(resetStep(ended)).toEqual(aStep({ ...place, attempts: 1 }));
  });
});

describe('a timeout during an expected wait', () => {
  const byDefault = stepLimits({ retry: {} }, { timeout: 60_000 });
  const byTeam = stepLimits({ retry: { timeout: 60_000 } });
  const anHourLater = new Date(later(3600));
  const poll = (
    step: StepRecord,
    waitingFor: StepRecord['waitingFor'],
    at = now,
  ) =>
    endAttempt(
      startAttempt(step, at),
      { status: 'Running', retryAfterMs: 1000, waitingFor },
      byDefault,
      at,
    );

  it('continues after a paused rollout, unless the team has set it', () => {
    const paused = poll(aStep({ uses: 'argocd-sync' }), 'person');
    expect(isTimedOut(paused, byDefault, anHourLater)).toBe(false);
    expect(isTimedOut(paused, byTeam, anHourLater)).toBe(true);
    const resumed = poll(paused, undefined, anHourLater);
    expect(timesOutAt(resumed, byDefault)).toEqual(new Date(later(3660)));
  });

  it('limits the wait for a review', () => {
    const review = poll(aStep({ uses: 'git-wait-for-pr' }), 'person');
    expect(isTimedOut(review, byDefault, anHourLater)).toBe(true);
  });

  it.each([
    ['argocd-sync', 'window', 'pending', 'pending', true],
    ['wait-for-condition', 'window', undefined, 'pending', true],
    ['wait-for-deployment', 'person', 'running', 'pending', false],
    ['wait-for-deployment', undefined, 'running', 'running', false],
    ['flux-reconcile', 'window', 'blocked', 'blocked', false],
  ] as const)(
    'of %s for a %s turns the rollout state %s into %s',
    (uses, wait, rollout, expected, namesWindow) => {
      const step = poll(aStep({ uses, output: { rollout } }), wait);
      const ended = timeOut(step, byTeam, anHourLater);
      expect(findRolloutProblem([ended])?.state).toBe(expected);
      expect(/Retry when the sync window opens/.test(ended.message!)).toBe(
        namesWindow,
      );
    },
  );

  it('does not excuse the rollout of another target', () => {
    const steps = ['pending', 'running'].map(rollout =>
      aStep({ uses: 'argocd-sync', state: 'Errored', output: { rollout } }),
    );
    expect(findRolloutProblem(steps)?.state).toBe('running');
  });
});
