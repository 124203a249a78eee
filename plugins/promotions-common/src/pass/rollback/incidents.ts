import { reportAbout } from '../../execution/lifecycle/targetReports';
import { snapshotIndex } from '../../rules/decision/SnapshotIndex';
import { setNameIn } from '../../versions/name';
import { currentSets } from '../../versions/sets';
import { failedPhase } from '../../execution/lifecycle';
import {
  CurrentFreight,
  PipelineSnapshot,
  Promotion,
  RollbackEvidence,
  Stage,
  StageRun,
} from '../../model';
import { compareInstants, toMillis } from '../../lib/time/instant';
import { isRunOf } from '../../execution/lifecycle/isRunOf';
import { healthFailure, otherChange } from './health';
import { interruptedPromotions, touches } from './history';

/** A failure in a stage, and the versions that it concerns. */
export interface RollbackIncident {
  /** The current freight of the affected origins. */
  entries: CurrentFreight[];
  /** IDs of the freight to roll back. It need not have become current. */
  from: string[];
  evidence: RollbackEvidence;
  /** Why the evidence may be about another version than the current one. */
  doubt?: string;
  /** When the version was released. Defaults to the start of the failure. */
  releasedAt?: string;
}

const AFTERMATH_MS = 60 * 60_000;

const CAUSE = {
  deploy: 'deployment',
  verification: 'verification',
  promotionTasks: 'tasks',
} as const;

/**
 * Finds what is wrong in a stage. A version that failed to arrive is never
 * evidence against the version that runs: while a promotion may have left the
 * stage half changed, any failure is attributed to that promotion.
 */
export function incidentsOf(
  snapshot: PipelineSnapshot,
  stage: Stage,
): RollbackIncident[] {
  const interrupted = interruptedPromotions(snapshot, stage);
  const ofRuns = currentSets(snapshot.current, stage).flatMap(
    set => runIncident(snapshot, set, interrupted) ?? [],
  );
  if (ofRuns.length > 0) {
    return ofRuns;
  }
  const failed = interrupted.find(
    promotion =>
      promotion.phase !== 'Aborted' && hasChangedStage(snapshot, promotion),
  );
  const unhealthy = healthFailure(snapshot, stage);
  const evidence = failed
    ? promotionEvidence(snapshot, failed)
    : unhealthy?.evidence;
  if (
    !evidence ||
    !interrupted.some(item => mayExplain(snapshot, item, evidence))
  ) {
    return unhealthy ? [unhealthy] : [];
  }
  const entries = snapshot.current.filter(
    entry =>
      entry.stage === stage.name &&
      interrupted.some(promotion => touches(snapshot, promotion, entry)),
  );
  const from = halfPromoted(snapshot, entries, interrupted);
  const releasedAt = (failed ?? interrupted[0]).finishedAt;
  return from.length > 0 ? [{ entries, from, evidence, releasedAt }] : [];
}

/** A promotion that left no trace explains only a failure that followed it soon. */
function mayExplain(
  snapshot: PipelineSnapshot,
  promotion: Promotion,
  { since, condition }: RollbackEvidence,
): boolean {
  const {
    createdAt,
    startedAt = createdAt,
    finishedAt = startedAt,
  } = promotion;
  return (
    hasChangedStage(snapshot, promotion) ||
    promotion.freight.some(id => id === condition?.freight) ||
    (compareInstants(since, startedAt) >= 0 &&
      toMillis(since) <= toMillis(finishedAt) + AFTERMATH_MS)
  );
}

/** A run that a user aborted is not a failure. */
export function hasFailedByItself(run: StageRun | undefined): boolean {
  return (
    run !== undefined &&
    run.abortedBy === undefined &&
    failedPhase(run) !== undefined
  );
}

function runIncident(
  snapshot: PipelineSnapshot,
  entries: CurrentFreight[],
  interrupted: Promotion[],
): RollbackIncident | undefined {
  const runs = snapshot.runs.filter(run =>
    entries.some(entry => isRunOf(run, entry)),
  );
  const [run] = runs;
  if (run?.state !== 'Failed' || !runs.every(hasFailedByItself)) {
    return undefined;
  }
  const current = entries.map(({ freight }) => freight);
  const cause = CAUSE[failedPhase(run) ?? 'verification'];
  const failure = cause === 'deployment' ? 'failed to deploy to' : 'failed in';
  const wasRestricted = snapshot.tasks.some(
    task => task.runId === run.id && task.state === 'Failed' && task.readOnly,
  );
  const doubt = wasRestricted
    ? 'The task ran read-only, so the version may not be the cause.'
    : snapshot.conditions
        .filter(({ stage }) => stage === run.stage && cause === 'deployment')
        .map(otherChange)
        .find(Boolean);
  return {
    entries,
    ...(doubt && { doubt }),
    from: [...current, ...halfPromoted(snapshot, entries, interrupted)],
    evidence: {
      cause,
      since: run.finishedAt ?? run.startedAt,
      message: `${setNameIn(snapshot, current)} ${failure} ${run.stage}. ${
        run.message
      }`.trim(),
      runId: run.id,
    },
  };
}

function hasChangedStage(
  { targets }: PipelineSnapshot,
  { desiredState, stage, freight, startedAt = '' }: Promotion,
): boolean {
  return (
    desiredState === 'Changed' ||
    targets.some(
      target =>
        target.stage === stage &&
        compareInstants(target.receivedAt, startedAt) >= 0 &&
        freight.some(id => reportAbout(target, id)),
    )
  );
}

function promotionEvidence(
  snapshot: PipelineSnapshot,
  promotion: Promotion,
): RollbackEvidence {
  const { id, stage, freight, message = '' } = promotion;
  const name = setNameIn(snapshot, freight);
  return {
    cause: 'promotion',
    since: promotion.finishedAt ?? promotion.createdAt,
    message:
      `The promotion of ${name} failed after it had changed ${stage}. ${message}`.trim(),
    promotionId: id,
  };
}

/** Freight of the entries' origins that the promotions tried to bring. */
function halfPromoted(
  snapshot: PipelineSnapshot,
  entries: CurrentFreight[],
  promotions: Promotion[],
): string[] {
  const index = snapshotIndex(snapshot);
  return [...new Set(promotions.flatMap(({ freight }) => freight))].filter(id =>
    entries.some(
      ({ origin, freight }) =>
        freight !== id && index.freight(id)?.origin === origin,
    ),
  );
}
