import { TerminalError } from '@promotions/backstage-plugin-promotions-node';
import { formatKey, KeySegment } from './keyPath';
import { Value } from './value';

/**
 * The keys of the map, or the length of the list, where a key path stops
 * matching.
 */
export type Present = string[] | number | undefined;

/**
 * Creates the error for a missing key.
 *
 * @param depth - number of segments that exist
 */
export function noSuchKey(
  key: KeySegment[],
  exists: number,
  present: Present,
): TerminalError {
  const place =
    exists > 0 ? `'${formatKey(key.slice(0, exists))}'` : 'The file';
  const has =
    present === undefined ? '' : ` ${place} has ${alternatives(present)}.`;
  return new TerminalError(
    `Key '${formatKey(
      key,
    )}' not found.${has} Correct the key, or set 'create: true' to add it.`,
  );
}

function alternatives(present: string[] | number): string {
  if (typeof present === 'number') {
    return `${present} elements`;
  }
  return present.length > 10
    ? `${present.slice(0, 10).join(', ')}, …`
    : present.join(', ') || 'nothing';
}

/** Kubernetes maps that contain only strings, so they have no nested keys. */
const FLAT = /(annotations|labels|nodeselector)$/i;

/**
 * Rejects a path such as `annotations.example.com/name`, which would be read as
 * nested keys although a single key with dots exists or is intended.
 *
 * @param depth - number of segments that exist
 * @throws TerminalError that shows the quoted form
 */
export function refuseBareDots(
  key: KeySegment[],
  exists: number,
  present: Present,
): void {
  const missing = key.slice(exists);
  const bare = missing.findIndex(({ index, quoted }) => index || quoted);
  const plain = bare < 0 ? missing.length : bare;
  for (let length = plain; length > 1; length--) {
    const name = joined(missing.slice(0, length));
    if (Array.isArray(present) && present.includes(name)) {
      throw dotsInside(key, exists, length, `The file has a key '${name}'`);
    }
  }
  const flat = key.findIndex(
    (segment, position) => position < exists + plain && FLAT.test(segment.key),
  );
  const first = Math.max(flat + 1, exists);
  const rest = key.slice(first, exists + plain);
  if (flat >= 0 && rest.length > 1 && joined(rest).includes('/')) {
    throw dotsInside(
      key,
      first,
      rest.length,
      `'${joined(rest)}' looks like a single key`,
    );
  }
}

function joined(segments: KeySegment[]): string {
  return segments.map(({ key }) => key).join('.');
}

function dotsInside(
  key: KeySegment[],
  from: number,
  length: number,
  reason: string,
): TerminalError {
  const merged = { key: joined(key.slice(from, from + length)), index: false };
  const written = formatKey([
    ...key.slice(0, from),
    merged,
    ...key.slice(from + length),
  ]);
  return new TerminalError(
    `${reason}, but dots separate nested keys. Quote it: ${written}`,
  );
}

/** @throws TerminalError if the index would leave a gap in the list */
export function refuseGap(length: number, index: number | undefined) {
  if (index !== undefined && index !== length) {
    throw new TerminalError(
      `The list has ${length} elements, so the next index is [${length}], not [${index}].`,
    );
  }
}

/** Wraps the value in the maps and lists that the segments describe. */
export function around(value: Value, segments: KeySegment[]): Value {
  return segments.reduceRight<Value>((inner, { key, index }) => {
    if (index && key !== '0') {
      throw new TerminalError(`A new list must start at [0], not [${key}].`);
    }
    return index ? [inner] : Object.fromEntries([[key, inner]]);
  }, value);
}
