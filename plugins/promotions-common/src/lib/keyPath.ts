/**
 * A segment of a key path: a map key or a list item. `index` is set for `[0]`
 * and `[name=shop]`, which can only be items; `.0` can be either, depending on
 * the document.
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
const SELECTOR =
  /\[ *([\w.-]+) *= *(?:"((?:[^"\\]|\\.)*)" *|'((?:[^']|'')*)' *|([^\]"'= ][^\]"']*))\]/y;

/**
 * Splits a key path: `image.tag`, `images[0].tag`, `images.0.tag`,
 * `releases[name=shop].version`, `annotations."app.kubernetes.io/name"`,
 * `annotations['a.b']`, `annotations.app\.kubernetes\.io/name`.
 *
 * @returns undefined if the syntax is invalid
 */
export function splitKey(text: string): KeySegment[] | undefined {
  const segments: KeySegment[] = [];
  let position = 0;
  while (position < text.length) {
    if (segments.length > 0 && text[position] === '.') {
      position += 1;
    } else if (segments.length > 0 && text[position] !== '[') {
      return undefined;
    }
    const [segment, length = 0] = segmentAt(text, position) ?? [];
    if (!segment) {
      return undefined;
    }
    segments.push(segment);
    position += length;
  }
  return segments.length === 0 || text.endsWith('.') ? undefined : segments;
}

export function invalidKeyMessage(text: string): string {
  return `Invalid key '${text}'. Use a path such as image.tag, releases[name=shop].version, images[0].tag or annotations."example.com/name".`;
}

function segmentAt(
  text: string,
  position: number,
): [KeySegment, length: number] | undefined {
  const match = (pattern: RegExp) => {
    pattern.lastIndex = position;
    return pattern.exec(text);
  };
  const index = match(INDEX);
  if (index) {
    return [{ key: index[1], index: true }, index[0].length];
  }
  const selector = match(SELECTOR);
  if (selector) {
    const [all, field, double, single, bare] = selector;
    const value = bare?.trimEnd() ?? unquote(double, single);
    return [{ key: `${field}=${value}`, index: true }, all.length];
  }
  const quoted = match(QUOTED);
  if (quoted) {
    const [all, double, single] = quoted;
    const key = unquote(double, single);
    return all.startsWith('[') === all.endsWith(']')
      ? [{ key, index: false, quoted: true }, all.length]
      : undefined;
  }
  const plain = match(PLAIN);
  if (plain) {
    const key = plain[0].replaceAll('\\.', '.');
    const hasDots = key !== plain[0] || undefined;
    return [{ key, index: false, quoted: hasDots }, plain[0].length];
  }
  return undefined;
}

function unquote(double: string | undefined, single: string): string {
  return double?.replace(/\\(.)/g, '$1') ?? single.replace(/''/g, "'");
}
