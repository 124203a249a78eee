import { Freeze, Gate } from '../../model';
import { hashText } from '../../lib/hashText';
import { isRecord } from '../../lib/isRecord';

/** Cached because checks need it in every decision. Gates are immutable. */
const fingerprints = new WeakMap<Gate, string>();

/**
 * Fingerprints a gate, so that overrides and check results stop applying when
 * the gate changes.
 *
 * @returns The hex SHA-256 of its canonical JSON.
 */
export function gateFingerprint(gate: Gate): string {
  let cached = fingerprints.get(gate);
  if (cached === undefined) {
    cached = fingerprint(gate);
    fingerprints.set(gate, cached);
  }
  return cached;
}

/**
 * Fingerprints the windows and scope of a freeze. Its text is not included.
 *
 * @returns A hex SHA-256.
 */
export function freezeFingerprint(
  freeze: Pick<
    Freeze,
    'windows' | 'entities' | 'stages' | 'labels' | 'selection'
  >,
): string {
  const { windows, entities, stages, labels, selection } = freeze;
  return fingerprint({ windows, entities, stages, labels, selection });
}

/** Returns the SHA-256, in hex, of the value's canonical JSON. */
export function fingerprint(value: unknown): string {
  return hashText(canonicalJson(value));
}

/** Returns JSON in which the order of keys does not depend on the source. */
export function canonicalJson(value: unknown): string {
  return JSON.stringify(value, withSortedKeys);
}

function withSortedKeys(_key: string, value: unknown): unknown {
  return isRecord(value)
    ? Object.fromEntries(
        Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1)),
      )
    : value;
}
