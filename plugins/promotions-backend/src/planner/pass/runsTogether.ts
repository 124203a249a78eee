import type {
  CurrentFreight,
  StageRun,
  TargetState,
} from '@promotions/backstage-plugin-promotions-common';
import type { PipelineSnapshot } from '@promotions/backstage-plugin-promotions-common/internal';
import {
  isRunOf,
  hasApplied,
  reportAbout,
} from '@promotions/backstage-plugin-promotions-common/internal';

/*
 * Each member of a set has its own run, so that queries about freight can
 * ignore sets. The leading run owns the tasks, and the others mirror its state.
 * It has the greatest ID, so queries for the newest run of a stage or promotion
 * find it. When its freight is replaced, the next run leads, with new tasks.
 */

/**
 * Returns the run that owns this run's tasks. Outside a set, that is the run
 * itself.
 */
export function leadingRun(
  { runs, current }: Pick<PipelineSnapshot, 'runs' | 'current'>,
  run: StageRun,
): StageRun {
  const isCurrent = (item: StageRun) =>
    current.some(entry => isRunOf(item, entry));
  return run.promotionId === undefined || !isCurrent(run)
    ? run
    : runs
        .filter(item => item.promotionId === run.promotionId && isCurrent(item))
        .reduce((a, b) => (b.id > a.id ? b : a), run);
}

/** Generates run IDs so that the first member leads. */
export function runIds(
  members: readonly CurrentFreight[],
  newId: () => string,
): string[] {
  return members
    .map(() => newId())
    .sort()
    .reverse();
}

/**
 * Merges each target's reports for the leading run. A target succeeds once it
 * has all members, and fails if any member fails.
 */
export function targetsOfSet(
  targets: TargetState[],
  set: readonly CurrentFreight[],
  { freight }: StageRun,
): TargetState[] {
  if (set.length === 1) {
    return targets;
  }
  return targets.flatMap(state => {
    const reports = set
      .flatMap(entry => reportAbout(state, entry.freight) ?? [])
      .sort((a, b) => b.receivedAt.localeCompare(a.receivedAt));
    const succeeded = reports.filter(
      it => it.phase === 'Succeeded' && hasApplied(state, it.freight!),
    );
    const deciding =
      succeeded.length === set.length
        ? succeeded[0]
        : reports.find(({ phase }) => phase === 'Failed');
    if (deciding) {
      return { ...deciding, stage: state.stage, target: state.target, freight };
    }
    // A target that has only a part of the set must not count as deployed.
    return reportAbout(state, freight) ? [] : state;
  });
}
