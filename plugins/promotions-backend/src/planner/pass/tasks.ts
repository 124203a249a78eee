import {
  versionIn,
  isUnfinished,
  ENGINE_ACTOR,
  NewTask,
  PipelineSnapshot,
  sentence,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  Measurements,
  PromotionPhase,
  Stage,
  StageRun,
  StageTask,
  TaskPhase,
  TaskState,
} from '@promotions/backstage-plugin-promotions-common';
import { describeMeasurements, startMeasurements } from '../steps/measurements';
import { TaskUpdate } from './state/work';
import { noChanges, PassChanges, UntypedPassChanges } from './changes';
import { PassContext } from './context';
import { stepRecords } from './stepRecords';
import { planTasks } from './taskAuthorization';

/**
 * Creates the tasks of a phase that begins. Each stores its definition, so that
 * a later change of the document does not affect it.
 */
export function newTasks(
  { snapshot, newId, now }: PassContext,
  options: { stage: Stage; run: StageRun; phase: TaskPhase },
): NewTask[] {
  const { run, phase } = options;
  const planned = planTasks({ ...options, snapshot, now });
  return planned.map(({ definition, plan, readOnly }, position) => ({
    task: {
      id: newId(),
      runId: run.id,
      stage: run.stage,
      freight: run.freight,
      ...(run.promotionId !== undefined && { promotionId: run.promotionId }),
      phase,
      round: run.round,
      position,
      name: definition.id,
      ...(definition.name !== undefined && { title: definition.name }),
      uses: [...new Set(definition.steps.map(({ uses }) => uses))],
      blocking: definition.blocking,
      state: 'Pending',
      createdAt: now.toISOString(),
      ...(readOnly !== undefined && { readOnly }),
      ...(plan.repeat && withMeasurements(startMeasurements(plan.repeat, now))),
    },
    plan,
    steps: stepRecords(definition.steps),
  }));
}

function withMeasurements(measurements: Measurements) {
  return { measurements, message: `${describeMeasurements(measurements)}.` };
}

/**
 * Ends unfinished tasks for an external reason, and asks their workers to
 * abort.
 */
export function endUnfinished(
  tasks: readonly StageTask[],
  end: {
    state: 'Failed' | 'Deprecated';
    message: string;
    /** The actor that requested it. */
    by: string;
    now: Date;
  },
): TaskUpdate[] {
  return tasks.filter(isUnfinished).map(({ id, measurements }) => ({
    id,
    state: end.state,
    message: end.message,
    finishedAt: end.now.toISOString(),
    abortRequestedBy: end.by,
    ...(measurements && {
      measurements: { ...measurements, nextAt: undefined },
    }),
  }));
}

export function withUpdates(
  tasks: readonly StageTask[],
  updates: readonly TaskUpdate[],
): StageTask[] {
  const byId = new Map(updates.map(update => [update.id, update]));
  return tasks.map(task => ({ ...task, ...byId.get(task.id) }));
}

/** Maps the result of a task's steps to the task's state. */
const STATE_OF: Record<
  Exclude<PromotionPhase, 'Pending' | 'Running'>,
  TaskState
> = {
  Succeeded: 'Succeeded',
  Failed: 'Failed',
  Errored: 'Failed',
  Aborted: 'Deprecated',
};

/**
 * Returns the changes to write when a task's steps have finished. The pass that
 * follows in the same transaction updates the run.
 *
 * @param options - `phase` is the result of its steps, as for a promotion.
 */
export function taskEnded(options: {
  snapshot: Pick<PipelineSnapshot, 'freight'>;
  task: StageTask;
  phase: Exclude<PromotionPhase, 'Pending' | 'Running'>;
  message?: string;
  cause?: string;
  measurements?: Measurements;
  now: Date;
}): Pick<UntypedPassChanges, 'tasksUpdated' | 'timeline'> {
  const { snapshot, task, phase, message, cause, measurements, now } = options;
  const state = STATE_OF[phase];
  const update: TaskUpdate = {
    id: task.id,
    state,
    finishedAt: now.toISOString(),
    ...(message !== undefined && { message, cause }),
    ...(measurements && { measurements }),
  };
  const ended = { ...task, ...update };
  return {
    tasksUpdated: [update],
    timeline:
      state === 'Failed'
        ? [taskFailed(snapshot, ended, now)]
        : noChanges().timeline,
  };
}

export function taskFailed(
  snapshot: Pick<PipelineSnapshot, 'freight'>,
  task: StageTask,
  now: Date,
): PassChanges['timeline'][number] {
  const taskLabel =
    task.phase === 'verification' ? 'verification task' : 'promotion task';
  const why = task.message ? ` ${sentence(task.message)}` : '';
  return {
    at: now.toISOString(),
    kind: 'task.failed',
    actor: ENGINE_ACTOR,
    stage: task.stage,
    freight: task.freight,
    promotionId: task.promotionId,
    message: `The ${taskLabel} ${
      task.title ?? task.name
    } failed for ${versionIn(snapshot, task.freight)} in ${task.stage}${
      task.blocking ? '' : ' (non-blocking)'
    }.${why}`,
    data: {
      run: task.runId,
      task: task.id,
      phase: task.phase,
      round: task.round,
      blocking: task.blocking,
    },
  };
}
