import { TerminalError } from '@promotions/backstage-plugin-promotions-node';
import { isMap, isNode, Pair } from 'yaml';
import { Span } from '../files/brackets';
import { formatKey, KeySegment } from '../files/keyPath';
import { parseDocument } from './document';
import { lineStart } from './lines';
import { locate, resolver, PathStep } from './locate';
import { Region } from './region';
import { endOfContent, replacements } from './replace';
import { firstWithShape, memberName, Shape, shapeOf, shapeWith } from './shape';
import { Style } from './write';

/**
 * Removes a key from a map, together with the comment on its line.
 *
 * @returns the new text of the region
 * @throws TerminalError if the key does not exist, or an alias refers to its
 * value
 */
export function removeKey(
  region: Region,
  key: KeySegment[],
  style: Style,
): string {
  const { text } = region;
  const document = parseDocument(text);
  const { steps, missing } = locate(
    document,
    key,
    region,
    resolver(document, region),
  );
  const step = steps[steps.length - 1];
  if (missing.length > 0 || !isMap(step?.within)) {
    throw new TerminalError(`Key '${formatKey(key)}' not found.`);
  }
  const above = steps.slice(0, -1);
  const name = memberName(step.within.items[step.index].key);
  return firstWithShape(
    shapeWith(shapeOf(document.contents), above, shape => without(shape, name)),
    step.within.items.length === 1 && above.length > 0
      ? replacements(text, above, {}, style)
      : removals(text, step),
    document,
    key,
    region,
  );
}

function without(shape: Shape, name: string): Shape {
  if (!('members' in shape)) {
    return shape;
  }
  const members = new Map(shape.members);
  members.delete(name);
  return { ...shape, members };
}

/** Yields candidate texts without the key. */
function* removals(
  text: string,
  { within, index }: PathStep,
): Generator<string> {
  if (!isMap(within)) {
    return;
  }
  const [before, pair, next] = [index - 1, index, index + 1].map(place => {
    const item = within.items[place];
    return item && spanOf(item);
  });
  const cut = (start: number, end: number) =>
    text.slice(0, start) + text.slice(end);
  const line = lineStart(text, pair!.start);
  const { key, value } = within.items[index];
  if (!within.flow && text.slice(line, pair!.start).trim() === '') {
    const last = isNode(value) && value.range ? value : key;
    const end = text.indexOf('\n', endOfContent(text, last as any));
    yield cut(line, end < 0 ? text.length : end + 1);
  }
  // The key follows a dash, or is inside braces.
  if (next) {
    yield cut(pair!.start, next.start);
  }
  if (before) {
    yield cut(before.end, pair!.end);
  }
}

function spanOf({ key, value }: Pair): Span | undefined {
  const keyRange = isNode(key) ? key.range : undefined;
  const valueRange = isNode(value) ? value.range : undefined;
  return keyRange
    ? { start: keyRange[0], end: (valueRange ?? keyRange)[1] }
    : undefined;
}
