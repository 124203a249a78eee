import { InboxItem } from '@promotions/backstage-plugin-promotions-common';
import { isRollbackPromotion } from '@promotions/backstage-plugin-promotions-common/pages';

export function inboxKey({ pipeline, stage, freight }: InboxItem): string {
  return `${pipeline.id} ${stage} ${freight.id}`;
}

export function isRollback({ promotion }: InboxItem): boolean {
  return isRollbackPromotion(promotion);
}

/** Returns the train on whose page an item is approved. A step's approval and an override have their own view. */
export function findTrainOf({ promotion, overridable }: InboxItem) {
  const { trainId: id, trainTitle: title = '', phase } = promotion ?? {};
  return id && phase === 'Pending' && !overridable ? { id, title } : undefined;
}

/** Keeps the first item of each train. */
export function groupTrains(items: InboxItem[]): InboxItem[] {
  const ids = items.map(it => findTrainOf(it)?.id);
  return items.filter(
    (_, index) => !ids[index] || ids.indexOf(ids[index]) === index,
  );
}
