import type { StageFailure } from '../api';
import { SnapshotIndex, snapshotIndex } from '../decision/SnapshotIndex';
import { failedPhase, hasRunFailed } from '../lifecycle';
import {
  FreightWithStatus,
  PipelineSnapshot,
  Promotion,
  Stage,
  StageRun,
} from '../model';
import { compareInstants, compareText } from '../time/instant';
import { newestAsked } from './Selection';
import { takenBackBy } from './takenBack';

/**
 * Freight whose latest attempt in a stage failed, newest failure first; also
 * what the stage went back from on its own. What was only asked for, or was
 * aborted, is no attempt; one that runs may yet end well.
 *
 * @public
 */
export function stageFailures(
  snapshot: PipelineSnapshot,
  stage: Stage,
): StageFailure[] {
  const index = snapshotIndex(snapshot);
  const attempts = newestAttempts(index.promotions(stage.name));
  const tried = new Set([
    ...attempts.keys(),
    ...snapshot.runs
      .filter(run => run.stage === stage.name)
      .map(run => run.freight),
  ]);
  return [...tried]
    .flatMap(id => {
      const freight = index.freight(id);
      const failure =
        freight && failureOf(index, stage, freight, attempts.get(id));
      return failure ?? [];
    })
    .sort(
      (a, b) =>
        compareInstants(b.at, a.at) || compareText(a.freight, b.freight),
    );
}

function newestAttempts(
  promotions: readonly Promotion[],
): Map<string, Promotion> {
  const newest = new Map<string, Promotion>();
  for (const promotion of promotions) {
    if (promotion.phase === 'Pending' || promotion.phase === 'Aborted') {
      continue;
    }
    for (const id of promotion.freight) {
      const other = newest.get(id);
      if (!other || newestAsked(promotion, other) < 0) {
        newest.set(id, promotion);
      }
    }
  }
  return newest;
}

function failureOf(
  index: SnapshotIndex,
  stage: Stage,
  freight: FreightWithStatus,
  attempt: Promotion | undefined,
): StageFailure | undefined {
  if (attempt?.phase === 'Running') {
    return undefined;
  }
  const run = index.newestRun(stage.name, freight.id);
  if (attempt && attempt.phase !== 'Succeeded') {
    const at = attempt.finishedAt ?? attempt.createdAt;
    // Freight can also come without a promotion.
    if (!run || compareInstants(run.startedAt, at) <= 0) {
      return {
        freight: freight.id,
        at,
        promotionId: attempt.id,
        what: 'promotion',
        message: attempt.message ?? 'The promotion failed.',
      };
    }
  }
  return run && hasRunFailed(run, freight.status)
    ? failureOfRun(index, run)
    : lossOf(index, stage, freight, { attempt, run });
}

/** It was deployed, and lost its health later: the stage went back from it. */
function lossOf(
  index: SnapshotIndex,
  stage: Stage,
  freight: FreightWithStatus,
  { attempt, run }: { attempt?: Promotion; run?: StageRun },
): StageFailure | undefined {
  const since = run?.startedAt ?? attempt?.finishedAt;
  const [rollback] = index
    .promotions(stage.name)
    .filter(
      one =>
        takenBackBy(index, one).includes(freight.id) &&
        (since === undefined || compareInstants(one.createdAt, since) > 0),
    )
    .sort(newestAsked);
  return (
    rollback && {
      freight: freight.id,
      at: rollback.createdAt,
      ...(attempt && { promotionId: attempt.id }),
      ...(run && { runId: run.id }),
      what: 'deployment',
      message: rollback.reason ?? 'It lost its health.',
    }
  );
}

const WHAT = {
  deploy: 'deployment',
  verification: 'verification',
  promotionTasks: 'tasks',
} as const;

function failureOfRun(index: SnapshotIndex, run: StageRun): StageFailure {
  // One that was superseded while it was verified again had failed before.
  const phase = failedPhase(run) ?? 'verification';
  const url =
    phase === 'deploy'
      ? index.snapshot.targets.find(
          target =>
            target.stage === run.stage &&
            target.freight === run.freight &&
            target.phase === 'Failed' &&
            target.url !== undefined,
        )?.url
      : undefined;
  return {
    freight: run.freight,
    at: run.finishedAt ?? run.startedAt,
    ...(run.promotionId !== undefined && { promotionId: run.promotionId }),
    runId: run.id,
    what: WHAT[phase],
    message: run.message,
    ...(url !== undefined && { url }),
  };
}
