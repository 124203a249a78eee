import {
  freightVersion,
  InboxItem,
} from '@promotions/backstage-plugin-promotions-common';
import { memberName } from '@promotions/backstage-plugin-promotions-common/engine';

/** Members of a set often have the same version. */
export function nameOf(item: InboxItem): string {
  return (item.with ? memberName : freightVersion)(item.freight);
}
