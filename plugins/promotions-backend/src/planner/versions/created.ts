import { Freight } from '@promotions/backstage-plugin-promotions-common';
import {
  NewTimelineEntry,
  displayVersion,
  originName,
} from '@promotions/backstage-plugin-promotions-common/internal';

/** Builds the timeline entry for new freight. */
export function newFreightEntry(freight: Freight): NewTimelineEntry {
  const { id, origin, createdAt, createdBy } = freight;
  return {
    at: createdAt,
    kind: 'freight.created',
    actor: createdBy,
    freight: id,
    message: `${displayVersion(freight)} of ${originName(origin)} was added.`,
  };
}
