import { Freight, HeldVersions, OneVersion } from '../model';
import { compareFreight, versionIn } from '../versions';

/** Combines the versions of several targets. Undefined if there are none. */
export function mergeHeld(all: HeldVersions[]): HeldVersions | undefined {
  const freight = [...new Set(all.flatMap(held => held.freight))];
  const value = [...new Set(all.flatMap(held => held.value ?? []))].join(', ');
  return freight.length > 0 || value
    ? { freight, ...(value && { value }) }
    : undefined;
}

export function toHeld(versions: OneVersion[]): HeldVersions | undefined {
  return mergeHeld(
    versions.map(({ freight, value }) => ({
      freight: freight ? [freight] : [],
      value,
    })),
  );
}

export function isSameVersion(a: OneVersion, b: OneVersion = {}): boolean {
  return a.freight === b.freight && a.value === b.value;
}

/** Whether a stage or target has exactly this freight. */
export function holdsExactly(held: HeldVersions, ids: string[]): boolean {
  return (
    held.value === undefined &&
    held.freight.length === ids.length &&
    ids.every(id => held.freight.includes(id))
  );
}

/** Names the versions and the unmatched value for a message. */
export function heldName(
  snapshot: { freight: readonly Freight[] },
  { freight, value }: HeldVersions,
): string {
  const names = freight.map(id => versionIn(snapshot, id));
  return [...names, ...(value ? [value] : [])].join(', ') || 'another value';
}

/**
 * Returns the given version that promoting `next` replaces, or `next` if all
 * targets have it. If they differ, it is the oldest, from which the most ships.
 */
export function replacedVersion<Item extends Freight>(
  given: HeldVersions | undefined,
  next: Pick<Freight, 'id' | 'origin'>,
  freight: readonly Item[],
): Item | undefined {
  const held = freight
    .filter(it => it.origin === next.origin && given?.freight.includes(it.id))
    .sort((a, b) => compareFreight(b, a));
  return held.find(({ id }) => id !== next.id) ?? held.at(0);
}
