import {
  LogPage,
  LogQuery,
} from '@promotions/backstage-plugin-promotions-common';
import {
  hasPromotionEnded,
  operations,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { Router } from 'express';
import { setTimeout as sleep } from 'node:timers/promises';
import { WorkRef } from '../../../database/Store';
import { RouterStore } from '../store';
import { addRoute, RouteContext } from '../route';
import { visiblePromotion, visibleTask } from '../visibleWork';

const DEFAULT_LINES = 200;

/** Interval for polling the store during a long poll. */
const POLL_MS = 1_000;

/** Routes for reading and following step logs. */
export function addLogRoutes(
  router: Router,
  context: RouteContext & { store: RouterStore },
): void {
  const { store } = context;

  addRoute(
    router,
    context,
    operations.getPromotionLog,
    async ({ caller, params: { promotionId }, query }) => {
      await visiblePromotion(store, caller, promotionId);
      const hasEnded = async () => {
        const found = await store.getPromotion(promotionId);
        return !found || hasPromotionEnded(found.promotion);
      };
      const work: WorkRef = { kind: 'promotion', id: promotionId };
      return {
        status: 200,
        body: await readLog(store, work, query, hasEnded),
      };
    },
  );

  addRoute(
    router,
    context,
    operations.getTaskLog,
    async ({ caller, params: { taskId }, query }) => {
      await visibleTask(store, caller, taskId);
      const hasEnded = async () => {
        const found = await store.getTask(taskId);
        const state = found?.task.state;
        return state !== 'Pending' && state !== 'Progressing';
      };
      const work: WorkRef = { kind: 'task', id: taskId };
      return {
        status: 200,
        body: await readLog(store, work, query, hasEnded),
      };
    },
  );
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
