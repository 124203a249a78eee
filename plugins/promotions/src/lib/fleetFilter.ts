import { FleetFilter } from '@promotions/backstage-plugin-promotions-common';

/** The fields of the filter that take several values. */
export const FILTER_LISTS = [
  'entityRef',
  'owner',
  'system',
  'domain',
  'type',
  'tag',
  'environment',
] as const;

export const FILTER_KEYS: string[] = [...FILTER_LISTS, 'mine'];

/** The values of a parameter, repeated or with commas between them. */
export function listIn(params: URLSearchParams, key: string): string[] {
  return [
    ...new Set(params.getAll(key).flatMap(text => text.split(','))),
  ].filter(Boolean);
}

/** Only these parameters, always in the same order. */
export function queryOf(params: URLSearchParams, keys: string[]): string {
  return String(
    new URLSearchParams(
      keys.flatMap(key => params.getAll(key).map(value => [key, value])),
    ),
  );
}

export function filterIn(params: URLSearchParams): FleetFilter {
  const filter: FleetFilter =
    params.get('mine') === 'true' ? { mine: true } : {};
  for (const key of FILTER_LISTS) {
    const values = listIn(params, key);
    if (values.length > 0) {
      filter[key] = values;
    }
  }
  return filter;
}

/** Without kind and default namespace. Takes any text, as an address may have. */
export function shortRef(entityRef: string): string {
  return entityRef.replace(/^[^:/]+:(default\/)?/, '');
}
