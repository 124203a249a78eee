import { HeldVersions } from '@promotions/backstage-plugin-promotions-common';

/**
 * Whether `all` contains every version of `part`, and the same `value`. That is
 * an unmatched value: a tag or commit that matches no known version.
 */
export function includesHeld(
  all: HeldVersions | undefined,
  part: HeldVersions,
): boolean {
  return (
    part.freight.every(id => all?.freight.includes(id)) &&
    (!part.value || part.value === all?.value)
  );
}

/** Names versions and an unmatched value. */
export function heldText(
  { freight, value }: HeldVersions,
  nameOf: (freight: string) => string,
): string {
  return [...freight.map(nameOf), ...(value ? [shortValue(value)] : [])].join(
    ', ',
  );
}

/** Names one freight, or an unmatched value. */
export function nameVersion(
  { freight, value = '' }: { freight?: string; value?: string },
  nameOf: (freight: string) => string,
): string {
  return freight ? nameOf(freight) : shortValue(value);
}

/** Shortens the commit hashes and digests in an unmatched value. */
export function shortValue(value: string): string {
  return value.replace(/\b([0-9a-f]{12})[0-9a-f]{28,52}\b/g, '$1');
}
