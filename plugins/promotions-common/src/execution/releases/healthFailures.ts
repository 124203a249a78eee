import { toMillis } from '../../lib/time/instant';
import { Condition, HealthFailure, Landing, TargetState } from '../../model';
import { findUnhealthySince, targetHealth } from '../../model/targetHealth';
import { StageRecords } from './stageRecords';

/** Long enough for a node drain or a scale-up. */
export const MIN_ALERT_DELAY_MS = 5 * 60_000;

/** The `type` of a failure that only a target's report shows. */
const REPORTED = 'Deployed';

/** The `type` of a failure to apply git. */
export const APPLIED = 'Applied';

/** A failure that shows now. */
export interface PresentFailure extends HealthFailure {
  /** When it became unhealthy. Absent while it is only slow or silent. */
  unhealthySince?: string;
  condition?: Condition;
  /** The target's report, if no condition shows the failure. */
  report?: TargetState;
}

/** Lists the health checks that fail now, by resource if the source names any. */
export function listHealthFailures({
  health,
  targets,
}: Pick<StageRecords, 'health' | 'targets'>): PresentFailure[] {
  const ofConditions = health.flatMap(condition => {
    const { type, target, message, diagnosis, downSince } = condition;
    const state = targetHealth(condition);
    const resources = diagnosis?.resources ?? [];
    return state === 'healthy' || state === 'unknown'
      ? []
      : (resources.length > 0 ? resources : [undefined]).map(resource => ({
          type,
          target,
          resource,
          message,
          since: downSince ?? condition.lastTransitionAt,
          unhealthySince:
            state === 'unhealthy' ? findUnhealthySince(condition) : undefined,
          condition,
        }));
  });
  const ofReports = targets.flatMap(({ name: target, state }) =>
    state?.unhealthySince &&
    !health.some(it => (it.target ?? target) === target)
      ? {
          type: REPORTED,
          target,
          message: state.message,
          since: state.unhealthySince,
          unhealthySince: state.unhealthySince,
          report: state,
        }
      : [],
  );
  return [...ofConditions, ...ofReports];
}

/**
 * Lists the targets whose deployment tool cannot apply git, whatever the health
 * of the version that keeps running there.
 */
export function listApplyFailures({
  health,
  targets,
}: Pick<StageRecords, 'health' | 'targets'>): PresentFailure[] {
  const ofConditions = health
    .filter(({ diagnosis }) => diagnosis?.sourceError || diagnosis?.notApplied)
    .map(condition => {
      const { target, message, observedAt: since } = condition;
      return { type: APPLIED, target, message, since, condition };
    });
  const ofReports = targets.flatMap(({ name: target, state: report }) =>
    (report?.diagnosis?.restored ||
      (report?.failedSince && !report.unhealthySince)) &&
    !ofConditions.some(it => (it.target ?? target) === target)
      ? {
          type: APPLIED,
          target,
          message: report.message,
          since: report.failedSince ?? report.receivedAt,
          report,
        }
      : [],
  );
  return [...ofConditions, ...ofReports];
}

/** How long *Not ready* and *Not responding* last before they need a person. */
export function findAlertDelay({ gracePeriod = 0 }: StageRecords): number {
  return Math.max(MIN_ALERT_DELAY_MS, gracePeriod);
}

/**
 * Whether two failures have the same check, target and resource. A failure
 * without a resource matches any, because its source cannot distinguish them.
 */
export function isSameFailure(a: HealthFailure, b: HealthFailure): boolean {
  return (
    a.type === b.type &&
    a.target === b.target &&
    (!a.resource || !b.resource || a.resource === b.resource)
  );
}

/** Finds a failure among those that were there at a landing, and have not ended. */
export function findAtLanding(
  landing: Landing | undefined,
  failure: HealthFailure,
): HealthFailure | undefined {
  return landing?.failing.find(it => !it.endedAt && isSameFailure(it, failure));
}

/**
 * Updates the failures that were present when a release landed. One that was gone for the
 * grace period counts as ended when it returns. Sets `furtherSince` while a new failure
 * shows next to one of them.
 */
export function trackLanding(
  records: StageRecords,
  { furtherSince, ...landing }: Landing,
  now: Date,
): Landing {
  const present = listHealthFailures(records);
  const at = now.toISOString();
  const failing = landing.failing.map(failure => {
    const { awaySince, endedAt, ...showing } = failure;
    if (endedAt || !present.some(it => isSameFailure(it, failure))) {
      return awaySince || endedAt || !isAway(records, failure)
        ? failure
        : { ...failure, awaySince: at };
    }
    const awayMs = now.getTime() - toMillis(awaySince ?? at);
    return awaySince && awayMs >= (records.gracePeriod ?? 0)
      ? { ...showing, endedAt: awaySince }
      : showing;
  });
  const isOlder = (it: HealthFailure) =>
    findAtLanding({ ...landing, failing }, it);
  const hasFurther =
    present.some(isOlder) &&
    present.some(it => it.unhealthySince && !isOlder(it));
  return {
    ...landing,
    failing,
    ...(hasFurther && { furtherSince: furtherSince ?? at }),
  };
}

/** Whether the check of a failure passes. If the stage no longer has that check, all others must. */
export function isPassing(
  { health, targets }: StageRecords,
  { type, target }: HealthFailure,
): boolean {
  const own = health.filter(it => it.type === type && it.target === target);
  const report = targets.find(it => it.name === target)?.state;
  return own.length === 0 && report
    ? report.phase === 'Succeeded'
    : (own.length > 0 ? own : health).every(it => it.status === 'True');
}

/**
 * Whether a failure that is no longer listed has really gone. That needs a
 * definite result: unknown health or a rollout in progress proves nothing.
 */
function isAway(
  { health, targets }: StageRecords,
  { type, target }: HealthFailure,
): boolean {
  return type === REPORTED
    ? targets.some(it => it.name === target && it.state?.phase === 'Succeeded')
    : health
        .filter(it => it.type === type && it.target === target)
        .some(it => ['healthy', 'unhealthy'].includes(targetHealth(it)));
}
