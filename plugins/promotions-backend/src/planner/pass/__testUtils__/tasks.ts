import {
  aSnapshot,
  MINUTE,
  minutesAgo,
  NOW,
  someFreight,
} from '@promotions/testkit/snapshots';
import { PipelineSnapshot } from '@promotions/backstage-plugin-promotions-common/internal';
import {
  Stage,
  StageRun,
  StageTask,
  TaskDefinition,
  TaskPhase,
  TaskState,
} from '@promotions/backstage-plugin-promotions-common';
import { applyToSnapshot, noChanges } from '../changes';
import { abortRun, rerunRun } from '../reruns';
import { later, pass, promotedStage, runs } from './line';

/** A task with one step. */
export function aTask(
  id: string,
  options: Partial<Omit<TaskDefinition, 'id'>> = {},
): TaskDefinition {
  return {
    id,
    blocking: true,
    steps: [{ id, uses: 'http', with: {}, continueOnError: false, retry: {} }],
    ...options,
  };
}

/** The task settings of a stage. */
export type Phases = Pick<
  Stage,
  'verification' | 'promotionTasks' | 'failFast'
>;

/** A stage with one step, no targets and these tasks. */
export function stageWithTasks(
  name: string,
  phases: Phases,
  options: Parameters<typeof promotedStage>[1] = {},
): Stage {
  return { ...promotedStage(name, { targets: [], ...options }), ...phases };
}

/** prod with these tasks. f1 entered it five minutes ago. */
export function prodWith(
  phases: Phases,
  overrides: Partial<PipelineSnapshot> = {},
): PipelineSnapshot {
  return aSnapshot([stageWithTasks('prod', phases)], {
    freight: [
      someFreight('f1', {
        status: { currentlyIn: { prod: { since: minutesAgo(5) } } },
      }),
    ],
    current: [runs('prod', 'f1')],
    ...overrides,
  });
}

/** The latest run. */
export function runIn(snapshot: PipelineSnapshot): StageRun {
  return [...snapshot.runs].sort((a, b) =>
    b.startedAt.localeCompare(a.startedAt),
  )[0];
}

/** The task states of the current round, by name. */
export function tasksIn(
  snapshot: PipelineSnapshot,
  phase?: TaskPhase,
): Record<string, TaskState> {
  const run = runIn(snapshot);
  return Object.fromEntries(
    snapshot.tasks
      .filter(
        task =>
          task.runId === run.id &&
          task.round === run.round &&
          (phase === undefined || task.phase === phase),
      )
      .map(({ name, state }) => [name, state]),
  );
}

/** Sets the state of a task in the current round. */
export function withTask(
  snapshot: PipelineSnapshot,
  name: string,
  state: TaskState,
  message?: string,
  at = minutesAgo(0),
): PipelineSnapshot {
  const run = runIn(snapshot);
  const update: Partial<StageTask> = {
    state,
    ...(message !== undefined && { message }),
    ...(state === 'Progressing' ? { startedAt: at } : { finishedAt: at }),
  };
  return applyToSnapshot(snapshot, {
    ...noChanges(),
    tasksUpdated: snapshot.tasks
      .filter(
        task =>
          task.name === name &&
          task.runId === run.id &&
          task.round === run.round,
      )
      .map(({ id }) => ({ id, ...update })),
  });
}

/** Sets the state of a task, then runs a pass. */
export function after(
  snapshot: PipelineSnapshot,
  name: string,
  state: TaskState,
  message?: string,
): PipelineSnapshot {
  return pass(withTask(snapshot, name, state, message)).snapshot;
}

/** prod with two tasks in each phase. `notify` is non-blocking. */
export const both = ({ failFast }: Pick<Stage, 'failFast'> = {}) =>
  prodWith({
    verification: { tasks: [aTask('smoke'), aTask('load')] },
    promotionTasks: [aTask('notify', { blocking: false }), aTask('tag')],
    failFast,
  });

/** The timeline entry kinds of a pass. */
export const kinds = (of: ReturnType<typeof pass>) =>
  of.changes.timeline.map(({ kind }) => kind);

/** Status and message of a condition of prod. */
export const statusOf = (snapshot: PipelineSnapshot, type: string) => {
  const found = snapshot.conditions.find(
    condition => condition.stage === 'prod' && condition.type === type,
  );
  return found && [found.status, found.message];
};

/** A run that failed verification. */
export const failed = () =>
  after(
    pass(both({ failFast: true })).snapshot,
    'smoke',
    'Failed',
    'HTTP 500.',
  );

/** A run that succeeded. */
export const succeeded = () => {
  let { snapshot } = pass(both());
  for (const name of ['smoke', 'load', 'notify', 'tag']) {
    snapshot = after(snapshot, name, 'Succeeded');
  }
  return snapshot;
};

/** Reruns the phase a minute later. */
export const rerun = (
  snapshot: PipelineSnapshot,
  phase: 'verification' | 'promotionTasks',
  now = later(MINUTE),
) =>
  pass(
    applyToSnapshot(snapshot, {
      ...noChanges(),
      ...rerunRun({
        snapshot,
        run: runIn(snapshot),
        phase,
        actor: 'user:default/rita',
        now,
      }),
    }),
    now,
  );

/** Aborts the run. */
export const abort = (snapshot: PipelineSnapshot) => {
  const changes = abortRun({
    snapshot,
    run: runIn(snapshot),
    actor: 'user:default/rita',
    now: NOW,
  });
  return {
    changes,
    snapshot: pass(applyToSnapshot(snapshot, { ...noChanges(), ...changes }))
      .snapshot,
  };
};
