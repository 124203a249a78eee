import { useEntityPresentation } from '@backstage/plugin-catalog-react';
import {
  freightVersion,
  InboxItem,
} from '@promotions/backstage-plugin-promotions-common';
import { memberName } from '@promotions/backstage-plugin-promotions-common/engine';

/** Returns the display names of a pending approval. */
export function useInboxItem(item: InboxItem) {
  const component = useEntityPresentation(item.pipeline.entityRef).primaryTitle;
  // Members of a set often share a version, so their names include the origin.
  const version = (item.with ? memberName : freightVersion)(item.freight);
  return { component, version, subject: `${component} ${version}` };
}
