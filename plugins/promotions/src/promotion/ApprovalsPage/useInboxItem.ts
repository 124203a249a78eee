import { useEntityPresentation } from '@backstage/plugin-catalog-react';
import { InboxItem } from '@promotions/backstage-plugin-promotions-common';
import {
  displayVersion,
  memberName,
} from '@promotions/backstage-plugin-promotions-common/pages';
import { useReviewHref } from '../../navigation/useReviewHref';

/** Returns the display names of a pending approval, and its Review button's props. */
export function useInboxItem(item: InboxItem) {
  const component = useEntityPresentation(item.pipeline.entityRef).primaryTitle;
  // Members of a set often share a version, so their names include the origin.
  const version = (item.with ? memberName : displayVersion)(item.freight);
  const { pipeline, stage, freight, gates, overridable = [] } = item;
  const review = {
    freight: `${component} ${version}`,
    stage,
    gate: [...gates, ...overridable].join(', '),
    href: useReviewHref()(pipeline.id, stage, freight.id),
  };
  return { component, version, review };
}
