import { isUnfinished } from '@promotions/backstage-plugin-promotions-common/internal';
import { Store, TaskLease } from '../../database/Store';
import { describeWithdrawal } from './finish';
import { createSession, WorkHost } from '../session/session';
import {
  stepsToWithdraw,
  withdraw,
  withoutLease,
} from '../pullRequests/withdraw';
import { Work } from '../../engine/work/work';

/** A fencing token for which the database accepts no writes. */
const NO_FENCE = -1;

/**
 * Loads a task that was aborted by a user, a timeout, another task or newer
 * freight. Unlike a promotion, it ends immediately and cannot be leased.
 */
export async function loadAbortedTask(
  store: Pick<Store, 'getTask' | 'getPromotion'>,
  id: string,
): Promise<TaskLease | undefined> {
  const found = await store.getTask(id);
  if (!found?.task.abortRequestedBy || isUnfinished(found.task)) {
    return undefined;
  }
  const { promotionId } = found.task;
  const stored = promotionId
    ? await store.getPromotion(promotionId)
    : undefined;
  return {
    ...found,
    kind: 'task',
    promotion: stored?.promotion,
    fence: NO_FENCE,
  };
}

/** Asks the task's steps to close what they left open. */
export async function withdrawAbortedTask(
  work: Work,
  host: WorkHost,
): Promise<void> {
  const open = stepsToWithdraw({ ...work, host }, 'Aborted');
  if (open.length > 0) {
    const session = await createSession(work, withoutLease(host));
    // The engine usually aborts the task, so do not name an actor.
    await withdraw(
      session,
      open,
      describeWithdrawal({ ...session, abortRequestedBy: undefined }),
    );
  }
}
