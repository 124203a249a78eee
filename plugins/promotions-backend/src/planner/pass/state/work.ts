import {
  isUnfinished,
  HeldLock,
  NewPromotion,
  NewTask,
  PipelineSnapshot,
  SettledEvent,
  withRollbackMarks,
  predatesPause,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  Override,
  Promotion,
  StageRun,
  StageTask,
} from '@promotions/backstage-plugin-promotions-common';
import { append } from './appended';
import { put, updateEach } from './lists';

/** A partial update. Omitted and undefined fields are unchanged. */
export type PromotionUpdate = Pick<Promotion, 'id'> &
  Partial<
    Pick<
      Promotion,
      | 'abortRequestedBy'
      | 'phase'
      | 'message'
      | 'cause'
      | 'startedAt'
      | 'finishedAt'
      | 'decision'
      | 'request'
      | 'planDigest'
      | 'desiredState'
      | 'unchanged'
      | 'rollback'
    >
  > & {
    /** Names of the locks that the promotion acquires when it starts. */
    locks?: string[];
  };

export type TaskUpdate = Pick<StageTask, 'id'> &
  Partial<
    Pick<
      StageTask,
      | 'state'
      | 'message'
      | 'cause'
      | 'startedAt'
      | 'finishedAt'
      | 'abortRequestedBy'
      | 'measurements'
    >
  >;

/** Whether a promotion is in a terminal phase. */
export function hasPromotionEnded({ phase }: Pick<Promotion, 'phase'>) {
  return phase !== 'Pending' && phase !== 'Running';
}

export function withNewPromotions<S extends PipelineSnapshot>(
  snapshot: S,
  created: NewPromotion[],
): S {
  return created.length === 0
    ? snapshot
    : append(
        {
          ...snapshot,
          promotions: [
            ...snapshot.promotions,
            ...created.map(({ promotion }) => promotion),
          ],
        },
        'promotions',
        created,
      );
}

/**
 * Applies updates to promotions that have not ended. A starting promotion
 * acquires its locks, and a starting rollback marks the freight that it
 * replaces. An ending promotion releases its locks and removes its overrides.
 */
export function withPromotionUpdates<S extends PipelineSnapshot>(
  snapshot: S,
  updates: readonly PromotionUpdate[],
): S {
  if (updates.length === 0) {
    return snapshot;
  }
  const isOlderThanPause = (id: string) =>
    snapshot.promotions.some(
      it => it.id === id && predatesPause(it.createdAt, snapshot.pausedSince),
    );
  const promotions = updateEach(
    snapshot.promotions,
    updates.map(({ locks: _locks, ...update }) =>
      update.phase === 'Aborted' && isOlderThanPause(update.id)
        ? { ...update, abortedByPause: true }
        : update,
    ),
    promotion => !hasPromotionEnded(promotion),
  );
  const ended = new Set(
    updates
      .filter(({ phase }) => phase && hasPromotionEnded({ phase }))
      .map(({ id }) => id),
  );
  const isOver = ({ promotionId }: Override) =>
    promotionId !== undefined && ended.has(promotionId);
  const started = promotions.filter(
    ({ id, phase }) =>
      phase === 'Running' &&
      updates.some(update => update.id === id && update.phase === phase),
  );
  return {
    ...started.reduce(withRollbackMarks, snapshot),
    promotions,
    locks: locksAfter(snapshot, updates, ended),
    overrides: snapshot.overrides.some(isOver)
      ? snapshot.overrides.filter(override => !isOver(override))
      : snapshot.overrides,
  };
}

function locksAfter(
  { pipelineId, entityRef, promotions, locks }: PipelineSnapshot,
  updates: readonly PromotionUpdate[],
  ended: ReadonlySet<string>,
): HeldLock[] {
  const taken = updates.flatMap(({ id, locks: names = [], startedAt }) => {
    const stage = promotions.find(
      promotion => promotion.id === id && !hasPromotionEnded(promotion),
    )?.stage;
    return stage === undefined || startedAt === undefined
      ? []
      : names.map(lock => ({
          lock,
          pipelineId,
          entityRef,
          stage,
          promotionId: id,
          since: startedAt,
        }));
  });
  return ended.size === 0 && taken.length === 0
    ? locks
    : [...locks, ...taken].filter(({ promotionId }) => !ended.has(promotionId));
}

/** Adds or replaces runs by id. */
export function withRuns<S extends PipelineSnapshot>(
  snapshot: S,
  runs: readonly StageRun[],
): S {
  return runs.length === 0
    ? snapshot
    : { ...snapshot, runs: put(snapshot.runs, runs, ({ id }) => id) };
}

export function withNewTasks<S extends PipelineSnapshot>(
  snapshot: S,
  created: NewTask[],
): S {
  return created.length === 0
    ? snapshot
    : append(
        {
          ...snapshot,
          tasks: [...snapshot.tasks, ...created.map(({ task }) => task)],
        },
        'tasks',
        created,
      );
}

/** Applies updates to tasks that have not ended. */
export function withTaskUpdates<S extends PipelineSnapshot>(
  snapshot: S,
  updates: readonly TaskUpdate[],
): S {
  return updates.length === 0
    ? snapshot
    : { ...snapshot, tasks: updateEach(snapshot.tasks, updates, isUnfinished) };
}

/**
 * Removes processed events from the pending list, and records their results.
 */
export function withSettledEvents<S extends PipelineSnapshot>(
  snapshot: S,
  settled: SettledEvent[],
): S {
  if (settled.length === 0) {
    return snapshot;
  }
  const keyOf = ({ sender, id }: { sender: string; id: string }) =>
    JSON.stringify([sender, id]);
  const keys = new Set(settled.map(keyOf));
  return append(
    {
      ...snapshot,
      events: snapshot.events.filter(event => !keys.has(keyOf(event))),
    },
    'events',
    settled,
  );
}
