import { useEntityPresentation } from '@backstage/plugin-catalog-react';
import { InboxItem } from '@promotions/backstage-plugin-promotions-common';
import {
  displayVersion,
  memberName,
} from '@promotions/backstage-plugin-promotions-common/pages';
import { useReviewHref } from '../../navigation/useReviewHref';
import { findTrainOf } from './inbox';
import { useTrainHref } from '../../navigation/useTrainHref';

/** Returns the display names of a pending approval, and its Review button's props. */
export function useInboxItem(item: InboxItem) {
  const component = useEntityPresentation(item.pipeline.entityRef).primaryTitle;
  // Members of a set often share a version, so their names include the origin.
  const version = (item.with ? memberName : displayVersion)(item.freight);
  const { pipeline, stage, freight, gates, overridable = [] } = item;
  const trainHref = useTrainHref();
  const review = {
    freight: `${component} ${version}`,
    stage,
    gate: [...gates, ...overridable].join(', '),
    href: useReviewHref()(pipeline.id, stage, freight.id),
  };
  const train = findTrainOf(item);
  return train
    ? {
        train,
        component: train.title,
        version,
        review: { freight: train.title, stage, href: trainHref(train.id) },
      }
    : { component, version, review };
}
