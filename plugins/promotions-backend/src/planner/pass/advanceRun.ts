import {
  declaredTasks,
  evaluateRun,
  hasPassed,
  PodEvidence,
  RunOutcome,
  tasksOf,
  verificationEndsAt,
  timeoutMessage,
  ENGINE_ACTOR,
  NewTask,
  compareInstants,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  ConditionWatch,
  Stage,
  StageRun,
  StageTask,
  TargetState,
} from '@promotions/backstage-plugin-promotions-common';
import { TaskUpdate } from './state/work';
import { PassChanges } from './changes';
import { PassContext } from './context';
import { hasNewFailure } from './deployments/unresolved';
import { taskSource } from './taskAuthorization';
import { endUnfinished, newTasks, taskFailed, withUpdates } from './tasks';

/** The changes that a pass makes to one run. */
export interface RunProgress extends Pick<
  RunOutcome,
  'run' | 'verifiedAt' | 'messages'
> {
  tasksCreated: NewTask[];
  tasksUpdated: TaskUpdate[];
  timeline: PassChanges['timeline'];
}

/**
 * Advances a run as far as possible: fails timed-out tasks, creates the tasks
 * of each phase that starts, and cancels the tasks of a failed run.
 */
export function advanceRun(
  context: PassContext,
  options: {
    stage: Stage;
    run: StageRun;
    targets: TargetState[];
    /** See `CurrentFreight`. */
    healthChecks?: ConditionWatch[];
    pods: PodEvidence;
  },
): RunProgress {
  const { snapshot, now } = context;
  const { stage, targets, healthChecks, pods } = options;
  const overdue = failTimedOutTasks(context, stage, options.run);
  const progress: RunProgress = {
    run: options.run,
    messages: {},
    tasksCreated: [],
    tasksUpdated: overdue,
    timeline: withUpdates(
      snapshot.tasks.filter(({ id }) => overdue.some(task => task.id === id)),
      overdue,
    ).map(task => taskFailed(snapshot, task, now)),
  };
  let tasks = withUpdates(
    snapshot.tasks.filter(({ runId }) => runId === options.run.id),
    overdue,
  );
  const effectiveStage = withTasksOf(
    stage,
    taskSource(snapshot, stage, options.run),
  );
  for (;;) {
    const { run, verifiedAt, begins, messages } = evaluateRun({
      run: progress.run,
      stage: effectiveStage,
      targets,
      conditions: snapshot.conditions,
      healthChecks,
      pods,
      alongside: snapshot.current
        .filter(entry => entry.stage === stage.name)
        .map(entry => entry.freight),
      tasks,
      now,
    });
    const passes =
      verifiedAt || (hasPassed(run.deploy) && !hasPassed(progress.run.deploy));
    if (passes && hasNewFailure(snapshot, stage.name)) {
      break;
    }
    progress.run = run;
    progress.verifiedAt ??= verifiedAt;
    Object.assign(progress.messages, messages);
    if (begins === undefined) {
      break;
    }
    const created = newTasks(context, { stage, run, phase: begins });
    progress.tasksCreated.push(...created);
    tasks = [...tasks, ...created.map(({ task }) => task)];
  }
  progress.tasksUpdated.push(...cancelAfterFailure(progress.run, tasks, now));
  return progress;
}

/** Targets, timeout and `failFast` always come from the current document. */
function withTasksOf(stage: Stage, source: Stage): Stage {
  return {
    ...stage,
    verification: {
      ...stage.verification,
      tasks: declaredTasks(source, 'verification'),
    },
    promotionTasks: source.promotionTasks,
  };
}

/** Fails the unfinished tasks of a verification that has timed out. */
function failTimedOutTasks(
  { snapshot, now }: PassContext,
  stage: Stage,
  run: StageRun,
): TaskUpdate[] {
  const end = verificationEndsAt(stage, run);
  const isOverdue =
    end !== undefined && compareInstants(end, now.toISOString()) <= 0;
  return isOverdue
    ? endUnfinished(tasksOf(snapshot.tasks, run, 'verification'), {
        state: 'Failed',
        message: timeoutMessage(stage),
        by: ENGINE_ACTOR,
        now,
      })
    : [];
}

/** Cancels the remaining tasks after a blocking failure. */
function cancelAfterFailure(
  run: StageRun,
  tasks: readonly StageTask[],
  now: Date,
): TaskUpdate[] {
  return run.state === 'Failed'
    ? endUnfinished(tasks, {
        state: 'Deprecated',
        message: `No longer needed: ${run.message}`,
        by: ENGINE_ACTOR,
        now,
      })
    : [];
}
