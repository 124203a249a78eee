import { Promotion } from '@promotions/backstage-plugin-promotions-common';

/** Sorts pending promotions in start order: by priority, then by age. */
export function comparePending(a: Promotion, b: Promotion): number {
  return (
    b.priority - a.priority ||
    a.createdAt.localeCompare(b.createdAt) ||
    a.id.localeCompare(b.id)
  );
}
