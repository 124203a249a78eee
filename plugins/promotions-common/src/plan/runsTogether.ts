import { reportAbout } from '../deployments/reports';
import type {
  CurrentFreight,
  PipelineSnapshot,
  StageRun,
  TargetState,
} from '../model';
import { isRunOf } from './context';

/*
 * Each member of a set has a run, so that what is asked about freight needs to
 * know nothing of sets. One of them leads: it has the tasks, and the others say
 * what it says. It is the one with the greatest id, which is what everybody
 * finds who asks for the newest run of a stage or promotion. When its freight
 * is replaced, the next one leads, with tasks of its own.
 */

/** The run that has the tasks of this one: itself, except in a set. @public */
export function leadingRun(
  { runs, current }: Pick<PipelineSnapshot, 'runs' | 'current'>,
  run: StageRun,
): StageRun {
  const isCurrent = (one: StageRun) =>
    current.some(entry => isRunOf(one, entry));
  return run.promotionId === undefined || !isCurrent(run)
    ? run
    : runs
        .filter(one => one.promotionId === run.promotionId && isCurrent(one))
        .reduce((a, b) => (b.id > a.id ? b : a), run);
}

/** Ids for the runs of a set, by which the first member leads. @internal */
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
 * The targets as the leading run sees them: one has succeeded once it has all
 * members, and has failed when one of them has.
 *
 * @internal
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
    const succeeded = reports.filter(({ phase }) => phase === 'Succeeded');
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
