import { rolledBackIds, freightById } from '../lookup/lists';
import { SnapshotIndex, snapshotIndex } from '../lookup/SnapshotIndex';
import { hasRunFailed, classifyAttempt } from '../../execution/lifecycle';
import {
  FreightWithStatus,
  PipelineSnapshot,
  Promotion,
  Stage,
  StageFailure,
  StageRun,
} from '../../model';
import { hasReturned } from '../rollbackMarks';
import { compareInstants, compareText } from '../../lib/time/instant';
import { newestCreatedFirst } from './Selection';

/**
 * Lists the snapshot's freight whose latest attempt in a stage failed or was
 * rolled back, newest first. Pending and aborted promotions do not count as
 * attempts, and a running one is not a failure.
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
    ...rolledBackIds(snapshot.freight),
  ]);
  return [...tried]
    .flatMap(id => {
      const freight = freightById(snapshot.freight).get(id);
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
      if (!other || newestCreatedFirst(promotion, other) < 0) {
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
  if (attempt && classifyAttempt({ promotion: attempt })) {
    const at = attempt.finishedAt ?? attempt.createdAt;
    // Freight can also be deployed without a promotion.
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
    : rollbackOf(index, stage, freight, { attempt, run });
}

function rollbackOf(
  index: SnapshotIndex,
  stage: Stage,
  freight: FreightWithStatus,
  { attempt, run }: { attempt?: Promotion; run?: StageRun },
): StageFailure | undefined {
  const rollback = index
    .rollbacks(freight)
    .find(each => each.stage === stage.name);
  return rollback && !hasReturned(freight.status, stage.name)
    ? {
        freight: freight.id,
        at: rollback.at,
        ...(attempt && { promotionId: attempt.id }),
        ...(run && { runId: run.id }),
        what: rollback.cause ?? 'rollback',
        message: rollback.reason ?? 'No reason was given.',
      }
    : undefined;
}

function failureOfRun(index: SnapshotIndex, run: StageRun): StageFailure {
  // A run that was superseded during reverification had already failed.
  const { what = 'verification' } = classifyAttempt({ run }) ?? {};
  const url =
    what === 'deployment'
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
    what,
    message: run.message,
    ...(url !== undefined && { url }),
  };
}
