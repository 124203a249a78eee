import {
  isUnfinished,
  isOpenPullRequest,
  ENGINE_ACTOR,
  PipelineSnapshot,
  ABORTED_BY_PAUSE,
  predatesPause,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  Condition,
  StageTask,
} from '@promotions/backstage-plugin-promotions-common';
import { noChanges, PassChanges } from './changes';
import { PassContext } from './context';
import { abortRun } from './reruns';

/**
 * While automation is paused, aborts the tasks that no user has requested since
 * the pause began. Unlike waiting tasks, aborted ones cannot time out and cause
 * a rollback.
 */
export function planPausedTasks({ snapshot, now }: PassContext): PassChanges {
  const changes = noChanges();
  if (snapshot.pausedSince === undefined) {
    return changes;
  }
  const unrequested = snapshot.tasks.filter(
    task => isUnfinished(task) && !isRequested(snapshot, task),
  );
  const message = ABORTED_BY_PAUSE;
  for (const run of snapshot.runs) {
    if (unrequested.some(({ runId }) => runId === run.id)) {
      const aborted = abortRun({ snapshot, run, actor: ENGINE_ACTOR, now });
      changes.tasksUpdated.push(
        ...aborted.tasksUpdated.map(task => ({ ...task, message })),
      );
      if (run.state === 'Progressing') {
        changes.runs.push({ ...aborted.runs[0], message });
        changes.timeline.push(...(aborted.timeline as PassChanges['timeline']));
      }
    }
  }
  return changes;
}

/**
 * Sets open pull requests from before the pause to `Unknown`, unless a health
 * check watches them. The pause aborts the promotions that tracked them, and a
 * restored database does not know whether they have been merged or closed since.
 */
export function planUntrackedRequests({ snapshot, now }: PassContext) {
  const isWatched = ({ url }: Condition) =>
    snapshot.current.some(({ healthChecks = [] }) =>
      healthChecks.some(({ about }) => about === url),
    );
  const at = now.toISOString();
  const conditions = snapshot.conditions
    .filter(it => predatesPause(it.observedAt, snapshot.pausedSince))
    .filter(it => isOpenPullRequest(it) && !isWatched(it))
    .map(it => ({
      ...it,
      status: 'Unknown' as const,
      reason: 'Untracked',
      message: 'No promotion follows this pull request any more.',
      observedAt: at,
      lastTransitionAt: at,
    }));
  return { ...noChanges(), conditions };
}

/** Whether a rerun or a promotion during the pause created the task. */
function isRequested(
  { promotions, pausedSince }: PipelineSnapshot,
  task: StageTask,
): boolean {
  return (
    !predatesPause(task.createdAt, pausedSince) &&
    (task.round > 1 ||
      promotions.some(
        ({ stage, freight, createdAt }) =>
          stage === task.stage &&
          freight.includes(task.freight) &&
          !predatesPause(createdAt, pausedSince),
      ))
  );
}
