import { TerminalError } from '@promotions/backstage-plugin-promotions-node';

/**
 * A segment of a key path: a map key or a list index. `index` is set for `[0]`,
 * which can only be an index; `.0` can be either, depending on the document.
 */
export interface KeySegment {
  key: string;
  index: boolean;
  /** Whether it was quoted or escaped, so that its dots are literal. */
  quoted?: boolean;
}

const PLAIN = /(?:\\\.|[^.[\]"'\s])+/y;
const INDEX = /\[(\d+)\]/y;
const QUOTED = /\[?(?:"((?:[^"\\]|\\.)*)"|'((?:[^']|'')*)')\]?/y;

/**
 * Parses a key path: `image.tag`, `images[0].tag`, `images.0.tag`,
 * `annotations."app.kubernetes.io/name"`, `annotations['a.b']`,
 * `annotations.app\.kubernetes\.io/name`.
 *
 * @throws TerminalError if the syntax is invalid
 */
export function parseKey(text: string): KeySegment[] {
  const segments: KeySegment[] = [];
  let position = 0;
  while (position < text.length) {
    if (segments.length > 0 && text[position] === '.') {
      position += 1;
    } else if (segments.length > 0 && text[position] !== '[') {
      throw invalidKey(text);
    }
    const [segment, end] = segmentAt(text, position);
    segments.push(segment);
    position = end;
  }
  if (segments.length === 0 || text.endsWith('.')) {
    throw invalidKey(text);
  }
  return segments;
}

function segmentAt(text: string, position: number): [KeySegment, number] {
  const match = (pattern: RegExp) => {
    pattern.lastIndex = position;
    return pattern.exec(text);
  };
  const index = match(INDEX);
  if (index) {
    return [{ key: index[1], index: true }, position + index[0].length];
  }
  const quoted = match(QUOTED);
  if (quoted) {
    const [all, double, single] = quoted;
    if (all.startsWith('[') !== all.endsWith(']')) {
      throw invalidKey(text);
    }
    const key =
      double !== undefined
        ? double.replace(/\\(.)/g, '$1')
        : single.replace(/''/g, "'");
    return [{ key, index: false, quoted: true }, position + all.length];
  }
  const plain = match(PLAIN);
  if (plain) {
    const key = plain[0].replaceAll('\\.', '.');
    const hasDots = key !== plain[0] || undefined;
    return [{ key, index: false, quoted: hasDots }, position + plain[0].length];
  }
  throw invalidKey(text);
}

function invalidKey(text: string): TerminalError {
  return new TerminalError(
    `Invalid key '${text}'. Use a path such as image.tag, images[0].tag or annotations."example.com/name".`,
  );
}

/** Formats segments as a key path that `parseKey` accepts. */
export function formatKey(segments: KeySegment[]): string {
  return segments
    .map(({ key, index }, position) => {
      if (index) {
        return `[${key}]`;
      }
      const text = /^[^.[\]"'\s]+$/.test(key) ? key : JSON.stringify(key);
      return position === 0 ? text : `.${text}`;
    })
    .join('');
}
