import { RunState, TaskState } from '../../model';

/** The part of a task that determines the state of its phase. */
export interface TaskOutcome {
  state: TaskState;
  /** If false, a failure is only a warning. Defaults to true. */
  blocking?: boolean;
}

/**
 * Derives the state of a phase from its tasks. Precedence follows Keptn:
 * failed, progressing, pending, unknown, missing tasks, warning, succeeded.
 *
 * @param tasks - The existing tasks.
 * @param total - The expected number of tasks.
 */
export function aggregatePhase(
  tasks: TaskOutcome[],
  total: number = tasks.length,
): TaskState {
  const states = tasks.map(task =>
    task.state === 'Failed' && task.blocking === false ? 'Warning' : task.state,
  );
  if (states.includes('Failed') || states.includes('Deprecated')) {
    return 'Failed';
  }
  for (const state of ['Progressing', 'Pending', 'Unknown'] as const) {
    if (states.includes(state)) {
      return state;
    }
  }
  if (tasks.length < total) {
    return 'Pending';
  }
  return states.includes('Warning') ? 'Warning' : 'Succeeded';
}

export interface PhaseOutcome {
  name: string;
  state: TaskState;
}

/** Returns whether a phase finished without failing. */
export function hasPassed(state: TaskState): boolean {
  return state === 'Succeeded' || state === 'Warning';
}

/**
 * Derives the state of a run from its ordered phases. A failed phase fails the
 * run and deprecates the later phases.
 */
export function aggregateRun(phases: PhaseOutcome[]): {
  overall: Exclude<RunState, 'Superseded'>;
  phases: PhaseOutcome[];
} {
  const failedAt = phases.findIndex(phase => phase.state === 'Failed');
  if (failedAt >= 0) {
    return {
      overall: 'Failed',
      phases: phases.map((phase, index) =>
        index > failedAt ? { ...phase, state: 'Deprecated' } : phase,
      ),
    };
  }
  return {
    overall: phases.every(phase => hasPassed(phase.state))
      ? 'Succeeded'
      : 'Progressing',
    phases,
  };
}
