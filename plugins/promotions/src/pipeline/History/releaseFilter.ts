import {
  Freight,
  ReleaseOutcome,
  ReleaseState,
} from '@promotions/backstage-plugin-promotions-common';
import { matchesFreight } from '../FreightStrip/freightSearch';
import { isInProgress } from '../../model/release';

/** Outcomes that releases can be filtered by. */
export const OUTCOMES = [
  'UnderWay',
  'Succeeded',
  'Failed',
  'RolledBack',
  'Aborted',
  'Superseded',
] as const satisfies ReadonlyArray<ReleaseState | 'UnderWay'>;

export interface ReleaseFilter {
  outcome?: (typeof OUTCOMES)[number];
  /** Search terms for the freight. */
  text: string;
}

export function matchesRelease(
  { ids, outcome }: { ids: string[]; outcome: ReleaseOutcome },
  filter: ReleaseFilter,
  freightById: ReadonlyMap<string, Freight>,
): boolean {
  const { state } = outcome;
  const matchesOutcome =
    filter.outcome === undefined ||
    filter.outcome === state ||
    (filter.outcome === 'UnderWay' && isInProgress(state));
  return (
    matchesOutcome &&
    (filter.text.trim() === '' ||
      ids.some(id => {
        const freight = freightById.get(id);
        return freight !== undefined && matchesFreight(freight, filter.text);
      }))
  );
}
