import { HistoryReader } from '@promotions/backstage-plugin-promotions-node/internal';
import { ADOPTION_PREFIX } from '../../database/promotions/versionFields';
import { Store } from '../../database/Store';

/** A ULID. Other text must not reach messages. */
const PROMOTION_ID = /^[0-9A-Z]{26}$/;

type ClaimStore = Pick<Store, 'getPromotion' | 'getChangeLogEntries'>;

/**
 * Whether the database cannot say how a promotion that has written ended: it
 * lacks it, or its backup was taken while the promotion was unfinished.
 */
export async function isLost(store: ClaimStore, id: string): Promise<boolean> {
  if (id.startsWith(ADOPTION_PREFIX)) {
    return false;
  }
  const { promotion } = (await store.getPromotion(id)) ?? {};
  return promotion
    ? promotion.phase === 'Pending' || Boolean(promotion.abortedByPause)
    : // The change log also has tasks and archived promotions.
      (await store.getChangeLogEntries([id])).length === 0;
}

/** Returns the lost promotion that a commit claims, if any. */
export async function findLostClaim(
  store: ClaimStore,
  git: HistoryReader,
  commit: string,
): Promise<string | undefined> {
  for (const id of await git.claimedWriters(commit)) {
    if (PROMOTION_ID.test(id) && (await isLost(store, id))) {
      return id;
    }
  }
  return undefined;
}
