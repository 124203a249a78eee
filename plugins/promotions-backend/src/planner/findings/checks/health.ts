import {
  hasPassed,
  findAlertDelay,
  findDeployingRelease,
  listHealthFailures,
  listOpenReleases,
  Release,
  compareInstants,
  toMillis,
  sentence,
  conditionAt,
  EXPIRED,
  expectedWaitOf,
  TargetHealth,
  targetHealth,
  stallOf,
  Check,
  currentIds,
  Draft,
  draft,
  StageFacts,
  readServing,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { Condition } from '@promotions/backstage-plugin-promotions-common';
import { causeInTarget } from '../causes';

/** Reasons of `Unknown` for states that somebody has chosen. */
const INTENDED = ['Suspended', 'OtherRevision'];

const LATE_REPORT = {
  status: 'Unknown',
  message: 'The last report is about a version that no longer runs',
};

/** A health condition that is not healthy. */
interface Loss {
  condition: Condition;
  health: TargetHealth;
  since: string;
  /** The release during which it began, if that is still in progress. */
  release?: Release;
  isRollingOut: boolean;
}

/** Reports unhealthy targets, regardless of the version that they run. */
export const checkHealth: Check = (facts, now) => {
  const affected = listOpenReleases(facts).find(
    ({ problem }) => problem?.kind === 'unhealthy',
  );
  // An external stage can run a version that the pipeline does not have.
  const health = (
    facts.current.length > 0 || facts.external ? facts.health : []
  )
    .map(condition => conditionAt(condition, now))
    .map(it => (isLate(facts, it) ? { ...it, ...LATE_REPORT } : it));
  const failures = listHealthFailures({ health, targets: [] });
  const all = health
    .filter(condition => targetHealth(condition) !== 'healthy')
    .flatMap(condition => {
      const { lastTransitionAt, healthyUntil = '' } = condition;
      const { since = [lastTransitionAt, healthyUntil].sort()[1] } =
        failures.find(it => it.condition === condition) ?? {};
      const loss = relateToRelease(facts, condition, since);
      return findingOf(facts, loss, affected, now) ?? [];
    });
  // A release keeps its problem when the condition changes from `False` to `Unknown`,
  // which is no recovery. Add the problem's finding if no condition has produced it.
  const isShown = all.some(
    it => it.kind === (affected && kindDuring(affected)),
  );
  return [
    ...(affected && !isShown ? [unhealthyRelease(affected)] : []),
    ...merged([...all, ...(affected ? [] : reportedLosses(facts))]),
    ...unreported(facts),
  ];
};

/** Reports the targets without a health condition whose version has failed after its deployment. */
function reportedLosses(facts: StageFacts): Draft[] {
  const isDeployed = (id?: string) =>
    facts.runs.every(it => it.freight !== id || hasPassed(it.deploy));
  return listHealthFailures(facts).flatMap(({ report, since }) => {
    const wasHealthy = readServing(facts).facts.some(
      it => it.target === report?.target && it.previous === report?.freight,
    );
    if (!report?.freight || !wasHealthy) {
      return [];
    }
    const { target, message = 'It is not ready' } = report;
    return isDeployed(report.freight)
      ? draft('unhealthy', {
          freight: currentIds(facts),
          since,
          cause: causeInTarget(facts, target, message),
        })
      : [];
  });
}

/** Joins the findings of one kind. The first to need a person describes them. */
function merged(findings: Draft[]): Draft[] {
  const dueAt = (it: Draft) => it.dueAt ?? Number.MAX_SAFE_INTEGER;
  const keyOf = ({ kind, cause }: Draft) => `${kind} ${cause.system}`;
  const all = [...findings].sort((a, b) => dueAt(a) - dueAt(b));
  return [...new Set(all.map(keyOf))].map(key => {
    const alike = all.filter(it => keyOf(it) === key);
    const conditions = alike.flatMap(({ cause }) => cause.conditions ?? []);
    return { ...alike[0], cause: { ...alike[0].cause, conditions } };
  });
}

/** Finds the release during which a condition stopped being healthy. */
function relateToRelease(
  facts: StageFacts,
  condition: Condition,
  since: string,
): Loss {
  const health = targetHealth(condition);
  const rolling = findDeployingRelease(facts);
  const release = [
    rolling,
    ...listOpenReleases(facts).filter(it => it.run),
  ].find(it => it && compareInstants(since, it.since) > 0);
  // A deleted Application or Flux object is no normal part of a rollout.
  const isRollingOut =
    rolling !== undefined &&
    condition.reason !== 'NotFound' &&
    release?.key === rolling.key;
  return { condition, health, since, release, isRollingOut };
}

/** Whether it was reported about a version that had already left the stage. */
function isLate(facts: StageFacts, { freight, observedAt }: Condition) {
  const { current, promotion, lastInterrupted, desired } = facts;
  const present = [promotion, lastInterrupted, ...current, ...desired];
  return (
    freight !== undefined &&
    current.every(({ since }) => since < observedAt) &&
    !present.flatMap(it => it?.freight).includes(freight) &&
    !readServing(facts).facts.some(it =>
      [it.previous, it.report?.freight, it.given?.freight]
        .flat()
        .includes(freight),
    )
  );
}

/** How long a loss of health must last before it needs a person, if it ever does. */
function delayOf(facts: StageFacts, loss: Loss): number | undefined {
  const { condition, health, release, isRollingOut } = loss;
  if (condition.status === 'False' && release) {
    // The pass measures the grace period, and sets the release's `problem`.
    return undefined;
  }
  if (health === 'unhealthy' && !release) {
    return 0;
  }
  if (
    !condition.healthyUntil ||
    (health === 'unknown' && (isRollingOut || isExpected(condition)))
  ) {
    return undefined;
  }
  return health === 'notReady' && isRollingOut
    ? facts.progressDeadline
    : findAlertDelay(facts);
}

/**
 * Whether an unknown status needs no alert of its own. That includes the expired
 * result of a probe, which occurs only if no backend was running.
 */
function isExpected({ reason = '', source, diagnosis }: Condition): boolean {
  return (
    diagnosis?.outage !== undefined ||
    INTENDED.includes(reason) ||
    expectedWaitOf(reason) !== undefined ||
    (reason === EXPIRED && /^(probe|step):/.test(source))
  );
}

/**
 * Whether the loss of health is a normal part of a rollout, which always has pods
 * that are not ready. If that lasts too long, the release is reported as stalled.
 */
function isPartOfRollout(facts: StageFacts, loss: Loss): boolean {
  const { condition, health, release, isRollingOut } = loss;
  if (!isRollingOut || health === 'unhealthy') {
    return false;
  }
  // A release that waits for a person or a time is never reported as stalled, so
  // it must not hide pods that are not ready.
  const isMoving =
    !stallOf(release?.problem) && facts.waitingSteps.length === 0;
  return (
    !condition.healthyUntil ||
    (health === 'notReady'
      ? isMoving
      : condition.reason !== 'ProbeFailed' && health === 'unknown')
  );
}

function findingOf(
  facts: StageFacts,
  loss: Loss,
  affected: Release | undefined,
  now: number,
): Draft | undefined {
  const { condition, health, since, release, isRollingOut } = loss;
  const cause = causeOf(facts, condition);
  if (affected && health === 'unhealthy') {
    return { ...unhealthyRelease(affected), since, cause };
  }
  // A Rollout that waits hides the health, and has a finding of its own.
  const isHidden =
    health === 'unknown' &&
    readServing(facts).canaries.some(
      ({ condition: it }) =>
        it.type === condition.type && it.target === condition.target,
    );
  if (health === 'healthy' || isHidden || isPartOfRollout(facts, loss)) {
    return undefined;
  }
  const delay = delayOf(facts, loss);
  const dueAt = delay === undefined ? undefined : toMillis(since) + delay;
  const isDue = dueAt !== undefined && dueAt <= now;
  const kind = {
    unhealthy: isRollingOut && !isDue ? 'notHealthyYet' : 'unhealthy',
    unknown: 'healthUnknown',
    notReady: 'notReady',
    noResponse: 'noResponse',
  } as const;
  return draft(kind[health], {
    freight: currentIds(facts),
    ...release?.subject,
    since,
    cause,
    dueAt,
    needs: isDue ? 'owners' : 'nobody',
    ...(health !== 'unhealthy' && !isDue && { tone: 'waiting' }),
  });
}

function kindDuring({ run }: Release) {
  return run ? 'unhealthy' : 'unhealthyRollout';
}

function unhealthyRelease(release: Release): Draft {
  const { since, message } = release.problem ?? {};
  const fields = { ...release.subject, since, cause: { message } };
  return draft(kindDuring(release), fields);
}

function causeOf(facts: StageFacts, condition: Condition): Draft['cause'] {
  const { type, status, target, message, reason, diagnosis } = condition;
  const system = diagnosis?.outage;
  const text = message ?? reason ?? `${type} is ${status}`;
  const named = causeInTarget(facts, target, text);
  const isNew = status !== 'False' && !condition.healthyUntil;
  return {
    // During an outage, omit the message, because the outage's own finding shows it.
    ...(!system && {
      ...named,
      message: isNew
        ? `${sentence(named.message)} It has never been healthy.`
        : named.message,
    }),
    conditions: [{ type, target }],
    system,
  };
}

/**
 * Reports a health check that nothing reports. A release waits for its health
 * checks, so this happens only if the check was added after the release.
 */
function unreported(facts: StageFacts): Draft[] {
  const { healthy, health, current, runs } = facts;
  const type = healthy.find(name => !health.some(it => it.type === name));
  return type &&
    current.length > 0 &&
    runs.every(({ state }) => state === 'Succeeded')
    ? [
        draft('healthUnknown', {
          freight: currentIds(facts),
          cause: {
            message: `${type} is a health check, but nothing reports it`,
          },
          needs: 'nobody',
        }),
      ]
    : [];
}
