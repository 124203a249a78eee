import {
  stepApprovals,
  isAbsentComponent,
  findRecoveryEnd,
  isUnfinished,
  reportDeadline,
  tasksOf,
  verificationEndsAt,
  isControlFlow,
  compareInstants,
  toInstant,
  isOpen,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { scheduleArtifactLookups } from './artifactLookups';
import { checkDueTimes } from './dueChecks';
import { PassContext } from './context';
import { hasNewFailure } from './deployments/unresolved';
import { gateOf } from './gates';
import { gracePeriodEnds } from './rollback/rollback';
import { historyLookups } from './targets';
import { stagesAwaitingSetup, Watched } from './watched';

/** Retry interval while the catalog is unavailable, or lacks a dependency. */
const CATALOG_RETRY_MS = 30_000;
/** Poll interval for approvers. With the cache of groups, a change is noticed within five minutes. */
const MEMBERSHIP_POLL_MS = 4 * 60_000;
/** Retry interval for commit lookups. */
const HISTORY_RETRY_MS = 60_000;
/** Poll interval while a failure is new. It may be settled without an event. */
const NEW_FAILURE_POLL_MS = 2_000;
/** Poll interval while a stage's setup blocks its next promotion. */
const SETUP_POLL_MS = 45_000;
/** Poll interval for gates whose expression reads `observedAt`. */
const OBSERVED_AT_POLL_MS = 60_000;

/** When a pipeline needs its next pass. */
export interface Waking {
  /** ISO 8601. Null if nothing changes with time alone. */
  wakeAt: string | null;
  /**
   * Set if `wakeAt` is only a condition's expiry: the wake time to use if that
   * expiry is extended. Null if there is none.
   */
  restsUntil?: string | null;
}

/**
 * Returns the earliest time at which a pass could have work without an external
 * trigger: a watched decision changes, a condition expires, a check is due,
 * approvers need resolving again, a verification times out, a grace period
 * ends, or a commit or a missing artifact is looked up again.
 *
 * @param deadlines - further times at which a pass is due
 */
export function nextWake(
  context: PassContext,
  watched: readonly Watched[],
  deadlines: readonly string[] = [],
): Waking {
  const instants = watched.flatMap(({ stage, decision }) => {
    const { verdict, nextChangeAt } = decision;
    if (isControlFlow(stage) && verdict === 'Eligible') {
      // Eligible freight is left over only if this pass has reached its limit of
      // entries into control-flow stages. Run the next pass immediately.
      return [context.now.toISOString()];
    }
    return nextChangeAt ? [nextChangeAt] : [];
  });
  // Expired conditions are already stored without an expiry.
  const expiries = context.snapshot.conditions.flatMap(
    ({ expiresAt }) => expiresAt ?? [],
  );
  const others = [
    ...instants,
    ...deadlines,
    ...checkDueTimes(context, watched),
    ...catalogInstants(context, watched),
    ...scheduleArtifactLookups(context.snapshot, context.now).map(
      it => it.nextAt,
    ),
    ...timeouts(context),
    ...reportDeadlines(context),
    ...context.snapshot.runs.flatMap(run => findRecoveryEnd(run) ?? []),
    ...gracePeriodEnds(context),
    ...historyInstants(context),
    ...newFailureInstants(context),
    ...observedInstants(context, watched),
    ...stagesAwaitingSetup(watched).map(() =>
      new Date(context.now.getTime() + SETUP_POLL_MS).toISOString(),
    ),
  ];
  const first = (all: string[]) => all.sort(compareInstants)[0] ?? null;
  const restsUntil = first(others);
  const wakeAt = first([...others, ...expiries]);
  return wakeAt === restsUntil ? { wakeAt } : { wakeAt, restsUntil };
}

/**
 * Schedules a poll if a gate expression reads `observedAt`. A probe with an
 * unchanged result updates that time, but triggers no pass.
 */
function observedInstants(
  { snapshot, now }: PassContext,
  watched: readonly Watched[],
): string[] {
  const isNamed = watched.some(({ stage, decision }) =>
    decision.requirements.some(({ id }) =>
      gateOf(snapshot, stage, 'expression', id)?.expression.includes(
        'observedAt',
      ),
    ),
  );
  return isNamed
    ? [new Date(now.getTime() + OBSERVED_AT_POLL_MS).toISOString()]
    : [];
}

function historyInstants({ snapshot, now }: PassContext): string[] {
  return historyLookups(snapshot).length > 0
    ? [new Date(now.getTime() + HISTORY_RETRY_MS).toISOString()]
    : [];
}

function newFailureInstants({ snapshot, now }: PassContext): string[] {
  return hasNewFailure(snapshot)
    ? [new Date(now.getTime() + NEW_FAILURE_POLL_MS).toISOString()]
    : [];
}

/**
 * Returns when redeployments stop waiting for new reports. Omits past
 * deadlines, because a run can still be deploying after its deadline.
 */
function reportDeadlines({ snapshot, now }: PassContext): string[] {
  return snapshot.runs
    .flatMap(run => reportDeadline(run) ?? [])
    .filter(at => compareInstants(at, now.toISOString()) > 0);
}

/** When running verifications time out. */
function timeouts({ snapshot }: PassContext): string[] {
  const running = snapshot.runs.filter(run =>
    tasksOf(snapshot.tasks, run, 'verification').some(isUnfinished),
  );
  return running.flatMap(run => {
    const stage = snapshot.pipeline.stages.find(s => s.name === run.stage);
    return (stage && verificationEndsAt(stage, run)) ?? [];
  });
}

/**
 * Polls while an approval or a dependency is open, because no event signals
 * that the catalog is available again, or that a group or component has changed.
 */
function catalogInstants(
  { snapshot, now }: PassContext,
  watched: readonly Watched[],
): string[] {
  const { people, dependencies, pipelineId } = snapshot;
  const awaitsApprovers =
    watched.some(({ decision }) =>
      decision.requirements.some(it => isOpen(it) && it.approval?.from.length),
    ) || stepApprovals(snapshot).some(({ gate }) => gate.from.length > 0);
  const awaitsComponent =
    dependencies.some(isAbsentComponent) &&
    watched.some(({ decision }) =>
      decision.requirements.some(it => isOpen(it) && it.kind === 'dependency'),
    );
  if (!awaitsApprovers && !awaitsComponent) {
    return [];
  }
  if (people.unavailable !== undefined || awaitsComponent) {
    return [toInstant(now.getTime() + CATALOG_RETRY_MS)];
  }
  // Align the poll to fixed intervals, so that all passes within one interval compute the
  // same wake time and need not write it again. The offset spreads the pipelines over the
  // interval.
  const offsetMs = [...pipelineId].reduce(
    (sum, it) => (sum * 31 + it.charCodeAt(0)) % MEMBERSHIP_POLL_MS,
    0,
  );
  const elapsedMs = (now.getTime() + offsetMs) % MEMBERSHIP_POLL_MS;
  return [toInstant(now.getTime() - elapsedMs + MEMBERSHIP_POLL_MS)];
}
