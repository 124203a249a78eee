import { TerminalError } from '@promotions/backstage-plugin-promotions-node';
import { formatKey, KeySegment } from './keyPath';
import { Value } from './value';

/** What there is where a key ends: the keys of a map, or the length of a list. */
export type Present = string[] | number | undefined;

/**
 * What is said of a key that does not exist.
 *
 * @param exists - how many of its segments do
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
    `There is no '${formatKey(
      key,
    )}'.${has} Correct the key, or set 'create: true' to make it.`,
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

/** Maps in which Kubernetes has text only, so that no key has others below it. */
const FLAT = /(annotations|labels|nodeselector)$/i;

/**
 * Refuses a key such as `annotations.example.com/name`, which would be taken for
 * keys within each other, where one key with dots is there or is meant.
 *
 * @param exists - how many of its segments do
 * @throws TerminalError that shows how to write it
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
      throw dotsInside(key, exists, length, `There is a key '${name}'`);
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
      `'${joined(rest)}' looks like one key`,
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
    `${reason}, and dots lead from one key to the next. Put it into quotes: ${written}`,
  );
}

/** @throws TerminalError where elements of a list would be left out */
export function refuseGap(length: number, index: number | undefined) {
  if (index !== undefined && index !== length) {
    throw new TerminalError(
      `The list has ${length} elements; the next one is [${length}], not [${index}].`,
    );
  }
}

/** The value within all that has to be made around it. */
export function around(value: Value, segments: KeySegment[]): Value {
  return segments.reduceRight<Value>((inner, { key, index }) => {
    if (index && key !== '0') {
      throw new TerminalError(
        `A list that does not exist yet begins with [0], not with [${key}].`,
      );
    }
    return index ? [inner] : Object.fromEntries([[key, inner]]);
  }, value);
}
