import {
  MatrixQuery,
  STAGE_STATUSES,
} from '@promotions/backstage-plugin-promotions-common';
import { FILTER_KEYS, filterIn, listIn } from '../fleetFilter';

export const STATES = ['waiting', 'behind', ...STAGE_STATUSES] as const;
export const ORDERS = ['name', 'owner', 'system'] as const;
export const OWN_FILTERS = ['name', 'state'];
/** URL parameters that a saved view stores. */
export const VIEW_KEYS = [...FILTER_KEYS, ...OWN_FILTERS, 'group'];

/** Parses the matrix query from URL parameters. */
export function matrixQueryIn(params: URLSearchParams): MatrixQuery {
  const requested = listIn(params, 'state');
  const state = STATES.filter(value => requested.includes(value));
  return {
    ...filterIn(params),
    name: params.get('name')?.trim() || undefined,
    state: state.length > 0 ? state : undefined,
    order: ORDERS.find(order => order === params.get('group')),
  };
}
