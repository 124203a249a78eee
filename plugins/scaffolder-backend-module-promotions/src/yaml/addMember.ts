import { isMap, isNode, Pair, Scalar, stringify, YAMLMap } from 'yaml';

/**
 * Inserts a key into a YAML map, preserving the rest of the text: after a
 * member of a block map, or inside the braces of a flow map.
 *
 * @param after - the member to insert after
 * @param member - the new member, as an object with one key
 */
export function addMember(
  text: string,
  map: YAMLMap,
  after: Pair | undefined,
  member: Record<string, unknown>,
): string {
  if (map.flow || !after) {
    const start = text.indexOf('{', map.range![0]) + 1;
    const inline = JSON.stringify(member).slice(1, -1);
    return insert(text, start, map.items.length > 0 ? `${inline}, ` : inline);
  }
  const key = after.key as Scalar;
  const indent = ' '.repeat(columnOf(text, key.range![0]));
  return insertLines(text, endOf(after), stringify(member), indent);
}

/** Adds a block value to a key that has no value. */
export function addValue(
  text: string,
  pair: Pair,
  value: Record<string, unknown>,
): string {
  const key = pair.key as Scalar;
  const indent = ' '.repeat(columnOf(text, key.range![0]) + 2);
  return insertLines(text, key.range![1], stringify(value), indent);
}

function insertLines(
  text: string,
  position: number,
  lines: string,
  indent: string,
): string {
  const lineBreak = text.includes('\r\n') ? '\r\n' : '\n';
  const isLineStart = text[position - 1] === '\n';
  const end = isLineStart ? position : text.indexOf('\n', position) + 1;
  const added = lines
    .trimEnd()
    .split('\n')
    .map(line => `${indent}${line}${lineBreak}`)
    .join('');
  return end === 0 ? `${text}${lineBreak}${added}` : insert(text, end, added);
}

function endOf({ key, value }: Pair): number {
  const last = isNode(value) ? value : (key as Scalar);
  // Use the end of the last member, to exclude trailing comments and blank
  // lines.
  return isMap(last) && !last.flow && last.items.length > 0
    ? endOf(last.items[last.items.length - 1])
    : last.range![1];
}

function columnOf(text: string, position: number): number {
  return position - (text.lastIndexOf('\n', position - 1) + 1);
}

function insert(text: string, position: number, added: string): string {
  return text.slice(0, position) + added + text.slice(position);
}
