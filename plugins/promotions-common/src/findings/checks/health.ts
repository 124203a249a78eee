import { mayStillRun } from '../../execution/lifecycle';
import { compareInstants, toMillis } from '../../lib/time/instant';
import { sentence } from '../../lib/sentences';
import { Condition } from '../../model';
import { conditionAt, EXPIRED } from '../../model/conditionAt';
import { expectedWaitOf } from '../../model/expectedWait';
import { TargetHealth, targetHealth } from '../../model/targetHealth';
import { Check, currentIds, Draft, draft } from '../Draft';
import { openReleases, Release, rollout } from '../releases';
import { StageFacts } from '../stageFacts';

/** Long enough for a node drain or a scale-up. */
export const MIN_ALERT_DELAY_MS = 5 * 60_000;

/** Reasons of `Unknown` for states that somebody has chosen. */
const INTENDED = ['Suspended', 'OtherRevision'];

const LATE_REPORT = {
  status: 'Unknown',
  message: 'The last report is about a version that no longer runs',
};

/** The conditions that have the same health, the longest-lasting first. */
interface Loss {
  health: Exclude<TargetHealth, 'healthy'>;
  conditions: Condition[];
  since: string;
  /** The release during which it began, if that is still in progress. */
  release?: Release;
  isRollingOut: boolean;
  /** When it needs a person. Absent if time alone does not lead to that. */
  dueAt?: number;
}

/** Reports what is not healthy, whichever version runs and whoever put it there. */
export const checkHealth: Check = (facts, now) => {
  const blamed = openReleases(facts).find(
    ({ problem }) => problem?.kind === 'unhealthy',
  );
  const losses = lossesOf(facts, now);
  const failing = losses.find(({ health }) => health === 'unhealthy');
  return [
    ...(blamed ? [unhealthyRelease(blamed, failing)] : []),
    ...losses
      .filter(loss => !blamed || loss !== failing)
      .flatMap(loss => findingOf(facts, loss, now) ?? []),
    ...unreported(facts),
  ];
};

/** Returns the times at which the result of `checkHealth` changes by itself. */
export function healthDueTimes(facts: StageFacts, now: number): number[] {
  return lossesOf(facts, now).flatMap(({ dueAt }) => dueAt ?? []);
}

function lossesOf(facts: StageFacts, now: number): Loss[] {
  const all = facts.health
    .map(condition => conditionAt(condition, now))
    .map(it => (isLate(facts, it) ? { ...it, ...LATE_REPORT } : it))
    .filter(it => facts.current.length > 0 && targetHealth(it) !== 'healthy')
    .sort((a, b) => compareInstants(startOf(a), startOf(b)));
  // An outage has its own audience, so it must not hide another cause.
  const classOf = (it: Condition) =>
    `${targetHealth(it)} ${it.diagnosis?.outage}`;
  return [...new Set(all.map(classOf))].map(name => {
    const conditions = all.filter(it => classOf(it) === name);
    const since = startOf(conditions[0]);
    const rolling = rollout(facts);
    const release = [
      ...(rolling ? [rolling] : []),
      ...openReleases(facts).filter(({ run }) => run),
    ].find(it => compareInstants(since, it.since) > 0);
    const loss = {
      health: targetHealth(conditions[0]) as Loss['health'],
      conditions,
      since,
      release,
      isRollingOut: rolling !== undefined && release?.key === rolling.key,
    };
    const delay = delayOf(facts, loss);
    return {
      ...loss,
      dueAt: delay === undefined ? undefined : toMillis(since) + delay,
    };
  });
}

/** Whether it was reported about a version that had already left the stage. */
function isLate(facts: StageFacts, { freight, observedAt }: Condition) {
  const { current, promotion, lastInterrupted, desired, targets } = facts;
  const present = [promotion, lastInterrupted, ...current, ...desired];
  return (
    freight !== undefined &&
    current.every(({ since }) => since < observedAt) &&
    !present.flatMap(it => it?.freight).includes(freight) &&
    !targets.some(({ state }) => state && mayStillRun(state, freight))
  );
}

function startOf(condition: Condition): string {
  const { downSince, lastTransitionAt } = condition;
  return targetHealth(condition) === 'unknown'
    ? lastTransitionAt
    : downSince ?? lastTransitionAt;
}

/** How long a loss of health must last before it needs a person. */
function delayOf(facts: StageFacts, loss: Loss): number | undefined {
  const { health, conditions, release, isRollingOut } = loss;
  if (health === 'unhealthy') {
    // During a release, the pass measures the grace period and sets `problem`.
    return release ? undefined : 0;
  }
  if (
    !conditions.some(({ healthyUntil }) => healthyUntil) ||
    (health === 'unknown' && (isRollingOut || conditions.every(isExpected)))
  ) {
    return undefined;
  }
  // Pods are not ready in every rollout.
  const isUsual =
    health === 'notReady' &&
    isRollingOut &&
    !release?.subject.freight.some(id => facts.awaitingApproval.includes(id));
  return isUsual
    ? facts.progressDeadline
    : Math.max(MIN_ALERT_DELAY_MS, facts.gracePeriod ?? 0);
}

/** A probe's result expires only while no backend runs. */
function isExpected({ reason = '', source, diagnosis }: Condition): boolean {
  return (
    diagnosis?.outage !== undefined ||
    INTENDED.includes(reason) ||
    expectedWaitOf(reason) !== undefined ||
    (reason === EXPIRED && /^(probe|step):/.test(source))
  );
}

function findingOf(
  facts: StageFacts,
  loss: Loss,
  now: number,
): Draft | undefined {
  const { health, conditions, since, release, isRollingOut, dueAt } = loss;
  const isDue = dueAt !== undefined && dueAt <= now;
  const wasHealthy = conditions.some(({ healthyUntil }) => healthyUntil);
  const about = {
    freight: currentIds(facts),
    ...release?.subject,
    since,
    cause: causeOf(conditions, facts),
    needs: isDue ? ('owners' as const) : ('nobody' as const),
  };
  if (health === 'unhealthy') {
    return draft(isRollingOut ? 'notHealthyYet' : 'unhealthy', about);
  }
  const isPartOfRollout =
    health === 'unknown'
      ? conditions.every(({ reason }) => reason !== 'ProbeFailed')
      : health === 'notReady';
  if (isRollingOut && !isDue && (isPartOfRollout || !wasHealthy)) {
    return undefined;
  }
  const kind = health === 'unknown' ? 'healthUnknown' : health;
  const { message = '' } = about.cause;
  return draft(kind, {
    ...about,
    tone: isDue && health !== 'unknown' ? 'danger' : 'warning',
    ...(!wasHealthy &&
      message && {
        cause: {
          ...about.cause,
          message: `${sentence(message)} It has never been healthy.`,
        },
      }),
  });
}

/** The problem outlasts its condition's `False`, because `Unknown` is no recovery. */
function unhealthyRelease({ subject, problem, run }: Release, loss?: Loss) {
  return draft(run ? 'unhealthy' : 'unhealthyRollout', {
    ...subject,
    since: loss?.since ?? problem?.since,
    cause: { ...(loss && causeOf(loss.conditions)), message: problem?.message },
    needs: 'owners',
  });
}

function causeOf(conditions: Condition[], facts?: StageFacts): Draft['cause'] {
  const [{ type, status, target, message, reason, diagnosis }] = conditions;
  const text = message ?? reason ?? `${type} is ${status}`;
  const isNamed = target !== undefined && (facts?.targets.length ?? 0) > 1;
  return {
    // The finding of the outage has its message.
    ...(!diagnosis?.outage && {
      message: isNamed ? `${target}: ${text}` : text,
    }),
    conditions: conditions.map(it => ({ type: it.type, target: it.target })),
    commits: conditions.find(it => it.diagnosis?.commits)?.diagnosis?.commits,
    system: diagnosis?.outage,
  };
}

/** A release waits for its health checks, so only one that was added later is missing. */
function unreported(facts: StageFacts): Draft[] {
  const { healthy, health, current, runs } = facts;
  const type = healthy.find(name => !health.some(it => it.type === name));
  return type &&
    current.length > 0 &&
    runs.every(({ state }) => state === 'Succeeded')
    ? [
        draft('healthUnknown', {
          freight: currentIds(facts),
          cause: { message: `${type} has never been reported` },
        }),
      ]
    : [];
}
