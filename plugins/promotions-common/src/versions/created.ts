import { Freight, NewTimelineEntry } from '../model';
import { displayVersion } from './name';
import { originName } from './origin';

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
