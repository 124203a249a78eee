import {
  createDecider,
  isLiveRequest,
  PipelineSnapshot,
  Wait,
  isRollbackPromotion,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { Stage } from '@promotions/backstage-plugin-promotions-common';
import { planRemovals } from './removals';
import { dropEndedChecks, followHealthChecks } from './state/healthChecks';
import { followOrigins, retireOrigins } from './state/origins';
import { HistoryLookup } from './deployments/resolveRevision';
import { hasNewFailure } from './deployments/unresolved';
import { planDueChecks } from './dueChecks';
import { planAutomatic } from './automatic';
import {
  applyToSnapshot,
  isEmpty,
  mergeChanges,
  noChanges,
  PassChanges,
  UntypedPassChanges,
} from './changes';
import { CheckRequest } from './checks';
import { PassContext } from './context';
import { planControlFlow } from './controlFlow';
import { findDeferralEnds } from './deferredFailures';
import { EVENTS_IN_SNAPSHOT, planEvents, wavesInPass } from './events';
import { planExpiry } from './expiry';
import { trackExternalStages } from './external';
import { FindingNotification, planIncidents, Resolution } from './incidents';
import { trackLandings } from './landings';
import { trackUnrecovered } from './unrecoveredFailures';
import { planObjections } from './objections';
import { planMergeBlocks } from './mergeBlocks';
import { planCancellations } from './cancellations';
import { planPausedTasks, planUntrackedRequests } from './pause';
import { planOutsideChanges } from './outsideChanges';
import { planProblems } from './problems/planProblems';
import { withRequestStates } from './requests';
import { planRollback } from './rollback/rollback';
import { settleMarks } from './rollback/marks';
import { planStageRuns } from './stageRuns';
import { planStarts } from './starts';
import { historyLookups, planTargets, resolvesFailure } from './targets';
import { waitsOf } from './waits';
import { Waking, nextWake } from './wake';
import { stagesAwaitingSetup, watchedDecisions } from './watched';
import { listProofTimes, trackProof } from './proof';

/**
 * The planners that run after each wave of events, in order, until none adds
 * changes. Those that start promotions follow.
 */
const PLANNERS = [
  planExpiry,
  planTargets,
  // While automation is paused, this aborts tasks. It runs before `planStageRuns`, so
  // that running tasks do not time out, and after it, for the tasks that it has added.
  planPausedTasks,
  planOutsideChanges,
  planStageRuns,
  planPausedTasks,
  planUntrackedRequests,
  planControlFlow,
  planRemovals,
  planCancellations,
  planObjections,
  planRollback,
];

export interface Pass<
  S extends PipelineSnapshot = PipelineSnapshot,
> extends Waking {
  changes: UntypedPassChanges;
  /** The snapshot with the changes, the problems of releases and the incidents. */
  snapshot: S;
  /** The external things that the pipeline is waiting for. */
  waits: Wait[];
  /** The checks to run now. */
  asks: CheckRequest[];
  /** Commit lookups to make. Their results go into a snapshot's `readings`. */
  questions: HistoryLookup[];
  /** The findings that newly need a person. */
  notifications?: FindingNotification[];
  /** The notified problems that have ended. */
  resolutions?: Resolution[];
  /** The failing stages whose changes the backend must read from git. */
  stagesToRead?: string[];
  /** The stages whose setup blocks their next promotion. */
  awaitingSetup?: Stage[];
}

/**
 * Plans the next changes to a pipeline as a pure function of its snapshot.
 * Repeats its planners until none adds changes, because one can enable another:
 * verifying freight makes it available downstream.
 *
 * Pending events are processed first, each as if it had arrived alone.
 *
 * @param options - `newId` generates IDs for promotions and runs.
 * `takenAliases` holds aliases of freight that is too old for the snapshot.
 * With `deferStarts`, no promotion starts, and no policy requests one.
 */
export function planPass<S extends PipelineSnapshot>(options: {
  snapshot: S;
  now: Date;
  newId: () => string;
  takenAliases?: ReadonlySet<string>;
  deferStarts?: boolean;
}): Pass<S> {
  const { now, newId, takenAliases } = options;
  let snapshot = followHealthChecks(
    followOrigins(options.snapshot, now.toISOString()),
  );
  let changes = noChanges();
  const context = (): PassContext => ({
    snapshot,
    now,
    newId,
    decide: createDecider(snapshot, now),
    takenAliases,
  });
  const plan = (planner: (of: PassContext) => PassChanges) => {
    const planned = planner(context());
    if (!isEmpty(planned)) {
      changes = mergeChanges(changes, planned);
      snapshot = applyToSnapshot(snapshot, planned);
    }
  };
  // The limit guards against planners that never settle. A round moves freight at
  // least one stage, or reports one member of a set as deployed, so it is high enough.
  const { stages, origins } = snapshot.pipeline;
  const rounds = stages.length + Math.max(1, origins.length) + 1;
  const settle = () => {
    for (let round = 0; round < rounds; round++) {
      const before = snapshot;
      snapshot = retireOrigins(snapshot, now.toISOString());
      snapshot = trackLandings(snapshot, now);
      snapshot = dropEndedChecks(trackExternalStages(snapshot, now));
      PLANNERS.forEach(plan);
      snapshot = trackProof(settleMarks(snapshot, now), now);
      snapshot = trackUnrecovered(snapshot);
      if (!options.deferStarts && !hasNewFailure(snapshot)) {
        [planAutomatic, planStarts].forEach(plan);
      }
      if (snapshot === before) {
        return;
      }
    }
  };
  // A target may have reported a failure for a commit that has only now been matched
  // to a version. Act on that first, because a newer event would overwrite it.
  if (snapshot.events.length > 0 && resolvesFailure(context())) {
    settle();
  }
  const waves = wavesInPass(snapshot);
  let wave = 0;
  do {
    plan(planEvents);
    settle();
    wave++;
  } while (wave < waves && snapshot.events.length > 0);
  const more =
    snapshot.events.length > 0 ||
    options.snapshot.events.length >= EVENTS_IN_SNAPSHOT;
  const beforeChecks = snapshot;
  let watched = watchedDecisions(context());
  plan(of => planDueChecks(of, watched));
  if (snapshot !== beforeChecks) {
    watched = watchedDecisions(context());
  }
  const { runs } = options.snapshot;
  const blocks = planMergeBlocks(snapshot, now);
  const problems = planProblems(blocks.snapshot, { runs, watched }, now);
  const assessed = withRequestStates(problems.snapshot, now);
  // Request states are updated after the planners have run. If a requested rollback
  // has just become active or inactive, they need another pass.
  const isReassessed = assessed.promotions.some((after, n) => {
    const before = problems.snapshot.promotions[n];
    return (
      isRollbackPromotion(after) &&
      after.request?.state !== before.request?.state &&
      !(isLiveRequest(before) && isLiveRequest(after))
    );
  });
  // Problems are also found after the planners. A pending promotion may replace a
  // release that has a problem, so a new one needs another pass.
  const hasNewProblem = (['runs', 'promotions'] as const).some(list =>
    assessed[list].some((it, n) => it.problem && !snapshot[list][n].problem),
  );
  const waits = waitsOf({ ...context(), snapshot: assessed }, watched);
  const incidents = planIncidents(assessed, waits, now);
  const recheckAt = [
    ...[blocks, problems, incidents].flatMap(it => it.recheckAt),
    ...findDeferralEnds(snapshot, now),
    ...listProofTimes(snapshot),
  ];
  return {
    changes,
    snapshot: incidents.snapshot,
    notifications: incidents.notifications,
    resolutions: incidents.resolutions,
    ...(more || isReassessed || (hasNewProblem && hasSuccessor(snapshot))
      ? { wakeAt: now.toISOString() }
      : nextWake(context(), watched, recheckAt)),
    waits,
    asks: changes.checks.map(({ stage, freight, gate, askAgainAt }) => ({
      stage,
      freight,
      gate,
      askAgainAt,
    })),
    questions: historyLookups(snapshot),
    stagesToRead: incidents.stagesToRead,
    awaitingSetup: stagesAwaitingSetup(watched),
  };
}

/** Whether a promotion is pending, or a policy has replaced a release that was still being verified. */
function hasSuccessor({ promotions }: PipelineSnapshot): boolean {
  return promotions.some(
    it => it.phase === 'Pending' || it.landing?.interrupts,
  );
}
