import { isUnfinished } from '@promotions/backstage-plugin-promotions-common/engine';
import { Store, TaskLease } from '../../database/Store';
import { withdrawalOf } from './finish';
import { passOf, WorkHost } from './pass';
import { toWithdraw, withdraw } from '../pullRequests/withdraw';
import { Work } from '../../engine/work/work';

/** The store writes nothing for it. */
const NO_FENCE = -1;

/**
 * A task that was ended from outside: by a person, a timeout, another task or
 * newer freight. Unlike a promotion it ends at once, and nobody can hold it.
 */
export async function endedTask(
  store: Pick<Store, 'getTask' | 'getPromotion'>,
  id: string,
): Promise<TaskLease | undefined> {
  const found = await store.getTask(id);
  if (!found?.task.abortRequestedBy || isUnfinished(found.task)) {
    return undefined;
  }
  const { promotionId } = found.task;
  const brought = promotionId
    ? await store.getPromotion(promotionId)
    : undefined;
  return {
    ...found,
    kind: 'task',
    promotion: brought?.promotion,
    fence: NO_FENCE,
  };
}

/**
 * Has its steps take back what they have left open. That needs no lease, since
 * it may be done twice. The task has no say in the stage any more.
 */
export async function withdrawEnded(work: Work, host: WorkHost): Promise<void> {
  const open = toWithdraw({ ...work, host }, 'Aborted');
  if (open.length > 0) {
    const nothing = async () => {};
    const pass = await passOf(work, {
      ...host,
      beforeEffect: nothing,
      report: nothing,
    });
    // Mostly it is the engine that ends it, which is nobody to name.
    await withdraw(
      pass,
      open,
      withdrawalOf({ ...pass, abortRequestedBy: undefined }),
    );
  }
}
