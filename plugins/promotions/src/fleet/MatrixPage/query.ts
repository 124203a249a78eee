import {
  MatrixQuery,
  STAGE_STATUSES,
} from '@promotions/backstage-plugin-promotions-common';
import { FILTER_KEYS, filterIn, listIn } from '../../model/fleetFilter';

/** Filter values that apply in addition to the status of a stage. */
export const DERIVED_STATES = [
  'needsAttention',
  'waiting',
  'frozen',
  'behind',
  'farBehind',
  'invalidDocument',
  'abortedPartway',
  'stalled',
] as const;
const STATES = [...DERIVED_STATES, ...STAGE_STATUSES] as const;
/** URL fragment that scrolls to the matrix. */
export const MATRIX_HASH = '#matrix';
export const ORDERS = ['name', 'owner', 'system'] as const;
export const OWN_FILTERS = ['name', 'state'];
/** URL parameters that a saved view stores. */
export const VIEW_KEYS = [...FILTER_KEYS, ...OWN_FILTERS, 'group', 'columns'];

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
