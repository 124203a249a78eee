import { InboxItem } from '@promotions/backstage-plugin-promotions-common';
import { isRollbackPromotion } from '@promotions/backstage-plugin-promotions-common/pages';

export function inboxKey({ pipeline, stage, freight }: InboxItem): string {
  return `${pipeline.id} ${stage} ${freight.id}`;
}

export function isRollback({ promotion }: InboxItem): boolean {
  return isRollbackPromotion(promotion);
}
