import { Stage, StageTask, TaskPhase, TaskState } from '../../model';
import { parenthetical, formatList, sentence } from '../../lib/sentences';
import { formatDuration } from '../../lib/time';
import { toInstant, toMillis } from '../../lib/time/instant';
import { aggregatePhase } from './phase';

/** The two task phases, in order. */
export const TASK_PHASES = ['verification', 'promotionTasks'] as const;

/** Names for use in messages. */
const TASK_NOUNS: Record<TaskPhase, { item: string; many: string }> = {
  verification: { item: 'verification task', many: 'verification tasks' },
  promotionTasks: { item: 'promotion task', many: 'promotion tasks' },
};

const UNFINISHED: ReadonlySet<TaskState> = new Set<TaskState>([
  'Pending',
  'Progressing',
  'Unknown',
]);

/** Returns whether a task is pending, running or in an unknown state. */
export function isUnfinished({ state }: Pick<StageTask, 'state'>): boolean {
  return UNFINISHED.has(state);
}

/** Returns the tasks of one phase in a run's current round, in document order. */
export function tasksOf(
  tasks: readonly StageTask[],
  run: { id: string; round: number },
  phase: TaskPhase,
): StageTask[] {
  return tasks
    .filter(
      task =>
        task.runId === run.id &&
        task.round === run.round &&
        task.phase === phase,
    )
    .sort((a, b) => a.position - b.position);
}

/** Whether a blocking task has failed, even if others are still running. */
export function hasFailedTask(tasks: readonly StageTask[]): boolean {
  return tasks.some(isFailure);
}

function isFailure({ state, blocking }: StageTask): boolean {
  return state === 'Failed' && blocking;
}

export interface TaskPhaseOutcome {
  state: TaskState;
  /** Describes the progress, failure or success. */
  message: string;
  /** ISO 8601 time at which the last task finished, if any has. */
  endedAt?: string;
}

/**
 * Computes the state of a phase whose tasks have all been created. After a
 * failure, the other tasks run to completion unless `failFast` is set.
 */
export function assessTasks(
  phase: TaskPhase,
  tasks: readonly StageTask[],
  failFast: boolean = false,
): TaskPhaseOutcome {
  const open = failFast ? [] : tasks.filter(isUnfinished);
  const state = aggregatePhase(open.length > 0 ? open : [...tasks]);
  return {
    state,
    message: describe(state, phase, tasks),
    endedAt: tasks
      .flatMap(({ finishedAt }) => finishedAt ?? [])
      .sort()
      .at(-1),
  };
}

function describe(
  state: TaskState,
  phase: TaskPhase,
  tasks: readonly StageTask[],
): string {
  const { item, many } = TASK_NOUNS[phase];
  // Tasks that were cancelled after a failure are not its cause.
  const failed = tasks.filter(isFailure);
  const reasons =
    failed.length > 0 && `The ${describeTasks(failed, item, many)} failed`;
  switch (state) {
    case 'Failed': {
      const [first] = failed;
      if (failed.length === 1 && first.message) {
        return `The ${item} ${nameOf(first)} failed. ${sentence(
          first.message,
        )}`;
      }
      const cancelled = tasks.filter(task => task.state === 'Deprecated');
      return reasons
        ? `${reasons}.`
        : `The ${describeTasks(cancelled, item, many)} did not finish.`;
    }
    case 'Warning':
      return `The ${describeTasks(
        tasks.filter(task => task.state !== 'Succeeded'),
        item,
        many,
      )} failed (non-blocking).`;
    case 'Succeeded':
      return tasks.length === 1
        ? `The ${item} ${nameOf(tasks[0])} succeeded.`
        : `All ${tasks.length} ${many} succeeded.`;
    default: {
      const open = tasks.filter(isUnfinished);
      if (reasons) {
        return `${reasons}; waiting for ${formatList(open.map(nameOf))}.`;
      }
      return open.length === tasks.length
        ? `Waiting for the ${open.length === 1 ? item : many} ${formatList(
            open.map(nameOf),
          )}.`
        : `${tasks.length - open.length} of ${
            tasks.length
          } ${many} finished; waiting for ${formatList(open.map(nameOf))}.`;
    }
  }
}

/**
 * Whether the first blocking failure cancels the other tasks of the phase,
 * according to the current document.
 */
export function failsFast(
  stage: Pick<Stage, 'verification' | 'failFast'>,
  phase: TaskPhase,
): boolean {
  const own =
    phase === 'verification' ? stage.verification?.failFast : undefined;
  return own ?? stage.failFast ?? false;
}

/** For example "verification tasks a (reason) and b". */
function describeTasks(
  tasks: readonly StageTask[],
  item: string,
  many: string,
): string {
  return `${tasks.length === 1 ? item : many} ${formatList(
    tasks.map(task => `${nameOf(task)}${parenthetical(task.message)}`),
  )}`;
}

export function nameOf({ title, name }: StageTask): string {
  return title ?? name;
}

/**
 * Returns when verification times out, according to the current document.
 * Undefined if it has no timeout or has not started.
 */
export function verificationEndsAt(
  stage: Pick<Stage, 'verification'>,
  run: { verifyingSince?: string },
): string | undefined {
  const timeout = stage.verification?.timeout;
  return timeout === undefined || run.verifyingSince === undefined
    ? undefined
    : toInstant(toMillis(run.verifyingSince) + timeout);
}

/** The message for tasks that are still running at the timeout. */
export function timeoutMessage(stage: Pick<Stage, 'verification'>): string {
  const limit = formatDuration(stage.verification?.timeout ?? 0);
  return `Verification timed out after ${limit}.`;
}
