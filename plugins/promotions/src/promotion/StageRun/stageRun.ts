import {
  StageRun,
  StageTask,
  TaskPhase,
  TaskState,
} from '@promotions/backstage-plugin-promotions-common';

export interface RunPhase {
  name: 'deploy' | TaskPhase;
  state: TaskState;
  tasks: StageTask[];
}

/**
 * Returns the phases of a run in order, with the tasks of the current round.
 * Omits the promotion tasks if there are none.
 */
export function runPhases(run: StageRun, tasks: StageTask[]): RunPhase[] {
  const of = (phase: TaskPhase) =>
    currentTasks(run, tasks, phase).sort((a, b) => a.position - b.position);
  const phases: RunPhase[] = [
    { name: 'deploy', state: run.deploy, tasks: [] },
    {
      name: 'verification',
      state: run.verification,
      tasks: of('verification'),
    },
    {
      name: 'promotionTasks',
      state: run.promotionTasks,
      tasks: of('promotionTasks'),
    },
  ];
  return phases.filter(
    ({ name, state }) =>
      name !== 'promotionTasks' ||
      state === 'Failed' ||
      tasks.some(({ phase }) => phase === name),
  );
}

/**
 * Returns the newest tasks of a phase. If only the promotion tasks were rerun,
 * the verification tasks are from an earlier round.
 */
function currentTasks(
  run: StageRun,
  tasks: StageTask[],
  phase: TaskPhase,
): StageTask[] {
  const ofPhase = tasks.filter(task => task.phase === phase);
  const newest = Math.max(0, ...ofPhase.map(({ round }) => round));
  // During re-verification, the promotion tasks of this round do not exist yet.
  return phase === 'promotionTasks' && newest < run.round
    ? []
    : ofPhase.filter(({ round }) => round === newest);
}

/** Tasks of earlier rounds, newest round first. */
export function earlierRounds(
  run: StageRun,
  tasks: StageTask[],
): Array<{ round: number; tasks: StageTask[] }> {
  const visible = new Set(
    runPhases(run, tasks).flatMap(phase => phase.tasks.map(({ id }) => id)),
  );
  const rounds = new Map<number, StageTask[]>();
  for (const task of tasks.filter(({ id }) => !visible.has(id))) {
    rounds.set(task.round, [...(rounds.get(task.round) ?? []), task]);
  }
  return [...rounds.entries()]
    .sort(([a], [b]) => b - a)
    .map(([round, of]) => ({ round, tasks: of }));
}

export function taskHasEnded(task: Pick<StageTask, 'state'>): boolean {
  return !['Pending', 'Progressing'].includes(task.state);
}

/** Returns a task's state for display. A non-blocking failure is a warning. */
export function stateInRun(
  task: Pick<StageTask, 'state' | 'blocking'>,
): TaskState {
  return task.state === 'Failed' && !task.blocking ? 'Warning' : task.state;
}
