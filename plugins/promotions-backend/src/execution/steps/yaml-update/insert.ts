import { isMap, isSeq, Node, YAMLMap, YAMLSeq } from 'yaml';
import { addWithin } from '../files/brackets';
import { isBlock } from './document';
import { columnAt, indented, lineBreakAt } from './lines';
import { endOfContent } from './replace';
import { Value } from '../files/value';
import { inline, lines, member, Style } from './write';

/** An item to add. The key is used only for maps. */
export interface Added {
  key: string;
  value: Value;
}

/** Yields the text with an item appended to a list or map. */
export function* insertions(
  text: string,
  node: YAMLMap | YAMLSeq,
  added: Added,
  style: Style,
): Generator<string> {
  if (!isBlock(node)) {
    yield withinBrackets(text, node, added);
    return;
  }
  const first = isMap(node) ? (node.items[0].key as Node) : node;
  const column = columnAt(text, first.range?.[0] ?? 0);
  const value = isMap(node) ? { [added.key]: added.value } : [added.value];
  const end = behindComments(
    text,
    endOfContent(text, node),
    isMap(node) ? column : column + 1,
  );
  const lineBreak = lineBreakAt(text, end);
  const block = indented(['', ...lines(value, style)], column);
  yield text.slice(0, end) + block.join(lineBreak) + text.slice(end);
}

/**
 * Skips trailing comment lines that belong to the last item, such as a
 * commented-out example below `tls: []`.
 */
function behindComments(text: string, position: number, column: number) {
  const comment = new RegExp(`\\r?\\n {${column},}#[^\\r\\n]*`, 'y');
  let end = position;
  do {
    comment.lastIndex = end;
    end += comment.exec(text)?.[0].length ?? 0;
  } while (comment.lastIndex > 0);
  return end;
}

function withinBrackets(
  text: string,
  node: YAMLMap | YAMLSeq,
  { key, value }: Added,
): string {
  const [start, end] = node.range!;
  const written = isMap(node)
    ? member(key, value)
    : inline(value, { flow: true });
  const items = node.items.flatMap(item => {
    const [first, last] = isSeq(node)
      ? [item as Node, item as Node]
      : [
          (item as any).key as Node,
          ((item as any).value ?? (item as any).key) as Node,
        ];
    return first.range && last.range
      ? [{ start: first.range[0], end: last.range[1] }]
      : [];
  });
  if (items.length > 0) {
    return addWithin(
      text,
      { start, end, items },
      { write: () => written, comment: /#[^\n]*/ },
    );
  }
  const inner = text.slice(start + 1, end - 1);
  const blank = isMap(node) ? ' ' : '';
  return [
    text.slice(0, start + 1),
    blank,
    written,
    /^[ \t]*$/.test(inner) ? blank : inner,
    text.slice(end - 1),
  ].join('');
}
