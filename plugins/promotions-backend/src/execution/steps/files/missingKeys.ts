import { TerminalError } from '@promotions/backstage-plugin-promotions-node';
import { formatKey, KeySegment } from './keyPath';
import { Value } from './value';

/**
 * The keys of the map, or the length of the list, where a key path stops
 * matching.
 */
export type ExistingKeys = string[] | number | undefined;

/**
 * Creates the error for a missing key.
 *
 * @param depth - number of segments that exist
 */
export function keyNotFound(
  key: KeySegment[],
  depth: number,
  existing: ExistingKeys,
): TerminalError {
  const place = depth > 0 ? `'${formatKey(key.slice(0, depth))}'` : 'The file';
  const has =
    existing === undefined
      ? ''
      : ` ${place} has ${describeExisting(existing)}.`;
  return new TerminalError(
    `Key '${formatKey(
      key,
    )}' not found.${has} Correct the key, or set 'create: true' to add it.`,
  );
}

export function describeExisting(existing: string[] | number): string {
  if (typeof existing === 'number') {
    return `${existing} elements`;
  }
  return existing.length > 10
    ? `${existing.slice(0, 10).join(', ')}, …`
    : existing.join(', ') || 'nothing';
}

/** Kubernetes maps that contain only strings, so they have no nested keys. */
const STRING_MAPS = /(annotations|labels|nodeselector)$/i;

/**
 * Rejects a path such as `annotations.example.com/name`, which would be read as
 * nested keys although a single key with dots exists or is intended.
 *
 * @param depth - number of segments that exist
 * @throws TerminalError that shows the quoted form
 */
export function assertDotsQuoted(
  key: KeySegment[],
  depth: number,
  existing: ExistingKeys,
): void {
  const missing = key.slice(depth);
  const bare = missing.findIndex(({ index, quoted }) => index || quoted);
  const plain = bare < 0 ? missing.length : bare;
  for (let length = plain; length > 1; length--) {
    const name = joined(missing.slice(0, length));
    if (Array.isArray(existing) && existing.includes(name)) {
      throw unquotedDotsError(
        key,
        depth,
        length,
        `The file has a key '${name}'`,
      );
    }
  }
  const flat = key.findIndex(
    (segment, position) =>
      position < depth + plain && STRING_MAPS.test(segment.key),
  );
  const first = Math.max(flat + 1, depth);
  const rest = key.slice(first, depth + plain);
  if (flat >= 0 && rest.length > 1 && joined(rest).includes('/')) {
    throw unquotedDotsError(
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

function unquotedDotsError(
  key: KeySegment[],
  from: number,
  length: number,
  reason: string,
): TerminalError {
  const merged = { key: joined(key.slice(from, from + length)), index: false };
  const suggestion = formatKey([
    ...key.slice(0, from),
    merged,
    ...key.slice(from + length),
  ]);
  return new TerminalError(
    `${reason}, but dots separate nested keys. Quote it: ${suggestion}`,
  );
}

/** @throws TerminalError if the index would leave a gap in the list */
export function assertNoGap(length: number, index: number | undefined) {
  if (index !== undefined && index !== length) {
    throw new TerminalError(
      `The list has ${length} elements, so the next index is [${length}], not [${index}].`,
    );
  }
}

/** Wraps the value in the maps and lists that the segments describe. */
export function nestValue(value: Value, segments: KeySegment[]): Value {
  return segments.reduceRight<Value>((inner, { key, index }) => {
    if (index && key !== '0') {
      throw new TerminalError(`A new list must start at [0], not [${key}].`);
    }
    return index ? [inner] : Object.fromEntries([[key, inner]]);
  }, value);
}
