import {
  versionIn,
  isUnfinished,
  rerunOf,
  PipelineSnapshot,
  EntryFields,
  NewTimelineEntry,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  StageRun,
  TaskPhase,
} from '@promotions/backstage-plugin-promotions-common';
import { abortedBy } from '../steps/abort';
import { UntypedPassChanges } from './changes';
import { endUnfinished } from './tasks';

/** The changes that rerunning or aborting a run writes. */
export type RunChanges = Pick<
  UntypedPassChanges,
  'runs' | 'tasksUpdated' | 'timeline'
>;

/** A user's request to act on a run. */
export interface RunRequest {
  snapshot: PipelineSnapshot;
  run: StageRun;
  /** Entity ref of the caller. */
  actor: string;
  now: Date;
}

/**
 * Returns the changes that rerun a phase and the ones after it. Check
 * `canRerun` first.
 */
export function rerunRun(
  options: RunRequest & { phase: TaskPhase },
): RunChanges {
  const { run, phase, now, snapshot } = options;
  const stage = snapshot.pipeline.stages.find(({ name }) => name === run.stage);
  const again: StageRun = {
    ...rerunOf(run, phase, now),
    // The caller is authorized for the stage's current environment.
    environment: stage?.environment,
  };
  const subject =
    phase === 'verification' ? 'the verification' : 'the promotion tasks';
  return {
    runs: [again],
    tasksUpdated: [],
    timeline: [
      {
        ...about(options),
        kind: 'run.rerun',
        message: `Restarted ${subject} of ${versionIn(
          snapshot,
          run.freight,
        )} in ${run.stage}.`,
        data: { run: run.id, phase, round: again.round },
      } satisfies NewTimelineEntry,
    ],
  };
}

/**
 * Returns the changes that abort a run: unfinished tasks are deprecated, and
 * their phase and the run fail. Check `canAbort` first.
 */
export function abortRun(options: RunRequest): RunChanges {
  const { snapshot, run, actor, now } = options;
  const message = abortedBy(actor);
  const tasks = snapshot.tasks.filter(({ runId }) => runId === run.id);
  const phase: TaskPhase = tasks.find(isUnfinished)?.phase ?? 'verification';
  const tasksUpdated = endUnfinished(tasks, {
    state: 'Deprecated',
    message,
    by: actor,
    now,
  });
  const ended: StageRun = {
    ...run,
    state: 'Failed',
    [phase]: 'Failed',
    ...(phase === 'verification' && { promotionTasks: 'Deprecated' as const }),
    message,
    finishedAt: now.toISOString(),
    abortedBy: actor,
  };
  return {
    runs: [ended],
    tasksUpdated,
    timeline: [
      {
        ...about(options),
        kind: 'run.aborted',
        message: `Aborted the ${
          phase === 'verification' ? 'verification' : 'promotion tasks'
        } of ${versionIn(snapshot, run.freight)} in ${run.stage}.`,
        data: { run: run.id, phase, round: run.round },
      } satisfies NewTimelineEntry,
    ],
  };
}

function about({ run, actor, now }: RunRequest): Omit<EntryFields, 'message'> {
  return {
    at: now.toISOString(),
    actor,
    stage: run.stage,
    freight: run.freight,
    promotionId: run.promotionId,
  };
}
