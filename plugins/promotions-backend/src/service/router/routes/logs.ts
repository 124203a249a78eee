import {
  LogPage,
  LogQuery,
} from '@promotions/backstage-plugin-promotions-common';
import { setTimeout as sleep } from 'node:timers/promises';
import { hasPromotionEnded } from '../../../planner/pass/state/work';
import { WorkRef } from '../../../database/Store';
import { Handlers } from '../handlers';
import { RouterStore } from '../store';
import { HandlerSources } from '../HandlerSources';

const DEFAULT_LINES = 200;

/** Interval for polling the store during a long poll. */
export const POLL_MS = 1_000;

/** Handlers for reading and following step logs. */
export function logHandlers({ store }: HandlerSources): Handlers {
  return {
    getPromotionLog: ({ params: { promotionId: id }, query }) =>
      readLog(store, { kind: 'promotion', id }, query, async () => {
        const found = await store.getPromotion(id);
        return !found || hasPromotionEnded(found.promotion);
      }),

    getTaskLog: ({ params: { taskId: id }, query }) =>
      readLog(store, { kind: 'task', id }, query, async () => {
        const state = (await store.getTask(id))?.task.state;
        return state !== 'Pending' && state !== 'Progressing';
      }),
  };
}

/**
 * Reads a page of the log. If there are no lines yet and the work is still
 * running, long-polls for up to `wait` seconds.
 */
async function readLog(
  store: Pick<RouterStore, 'listLog'>,
  work: WorkRef,
  { wait = 0, limit = DEFAULT_LINES, ...query }: LogQuery,
  hasEnded: () => Promise<boolean>,
): Promise<LogPage> {
  const deadline = performance.now() + wait * 1_000;
  for (;;) {
    // Check this before reading, so that no lines written before the end are
    // missed.
    const isOver = await hasEnded();
    const { items, nextCursor, cursor } = await store.listLog(work, {
      ...query,
      limit,
    });
    const remaining = deadline - performance.now();
    if (items.length > 0 || isOver || remaining <= 0) {
      return {
        items,
        ...(cursor !== undefined && { cursor }),
        ended: isOver && nextCursor === undefined,
      };
    }
    await sleep(Math.min(POLL_MS, remaining));
  }
}
