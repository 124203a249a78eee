import {
  freightVersion,
  InboxItem,
} from '@promotions/backstage-plugin-promotions-common';
import { memberName } from '@promotions/backstage-plugin-promotions-common/engine';

/** Includes the origin for members of a set, which often share a version. */
export function nameOf(item: InboxItem): string {
  return (item.with ? memberName : freightVersion)(item.freight);
}
