import { FleetFilter } from '@promotions/backstage-plugin-promotions-common';
import { Caller } from '../../permissions/Caller';
import { canonicalRef } from '../../lib/entityRef';
import { FacetFilter } from '../../database/fleet/FleetStore';
import { normalizeText } from './facets';

/**
 * Converts a fleet filter to facet filters. If the permission policy limits the
 * caller to known entities, only those are queried.
 *
 * @throws InputError
 */
export async function toFacetFilters(
  caller: Caller,
  filter: FleetFilter,
): Promise<FacetFilter[]> {
  const refs = (field: 'entityRef' | 'owner' | 'system' | 'domain') =>
    filter[field]?.map(ref => canonicalRef(ref, field));
  const { relations } = caller;
  const domain = refs('domain');
  const all: FacetFilter[] = [
    { entityRef: refs('entityRef') },
    { owner: refs('owner') },
    { system: refs('system') },
    { type: filter.type?.map(normalizeText) },
    { tag: filter.tag?.map(normalizeText) },
    { environment: filter.environment },
    { entityRef: await caller.readableEntities() },
  ];
  if (domain) {
    // Look up the domain's systems now, because a system can move to another
    // domain without a change to the stored rows of its components.
    all.push({
      domain,
      system: domain.length > 0 ? await relations.systemsIn(domain) : [],
    });
  }
  if (filter.mine) {
    all.push({ owner: (await relations.ownership()).map(normalizeText) });
  }
  return all.filter(facetFilter => Object.values(facetFilter).some(Boolean));
}
