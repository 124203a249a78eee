import { isLongNumber } from '@promotions/backstage-plugin-promotions-common/internal';
import { CST, isMap, isScalar, isSeq, Node, Scalar } from 'yaml';
import { isBlock } from './document';
import { columnAt, indented, lineBreakAt, lineEnd } from './lines';
import { PathStep, valueAt } from './locate';
import { Value } from '../files/value';
import { formatInline, formatBlock, Style } from './write';

/** The text around a value. Its comment is part of `after`. */
interface Gap {
  before: string;
  after: string;
}

/** Yields candidate texts with the value at the path replaced, best first. */
export function* replacements(
  text: string,
  steps: PathStep[],
  value: Value,
  style: Style,
): Generator<string> {
  const step = steps[steps.length - 1];
  const node = valueAt(step);
  const flow = steps.some(({ within }) => within.flow);
  const gap = gapAt(text, step, node);
  if (!flow && needsBlockStyle(node, value)) {
    const [first, ...rest] = blockLines(step, value, style);
    if (isBlock(node) && first === '') {
      yield replaceBlock(text, node!, rest);
    }
    yield fillGap(
      text,
      gap,
      first,
      indented(['', ...rest], columnOf(text, step)),
    );
  }
  yield fillGap(
    text,
    gap,
    formatInline(value, {
      flow,
      quotes: isScalar(node) ? node.type : undefined,
    }),
  );
}

/** Whether to write the new value in block style. */
function needsBlockStyle(node: Node | undefined, value: Value): boolean {
  const isBlockScalar =
    isScalar(node) &&
    (node.type === Scalar.BLOCK_FOLDED || node.type === Scalar.BLOCK_LITERAL);
  if (typeof value === 'string') {
    return value.includes('\n') && (isBlockScalar || isBlock(node));
  }
  return (
    typeof value === 'object' &&
    value !== null &&
    !isLongNumber(value) &&
    Object.keys(value).length > 0 &&
    !((isMap(node) || isSeq(node)) && node.flow)
  );
}

/**
 * Formats what follows `key:` or `-`: the rest of that line, then the lines
 * below.
 */
function blockLines(
  { within }: PathStep,
  value: Value,
  style: Style,
): string[] {
  const [first, ...rest] = isMap(within)
    ? formatBlock({ k: value }, style)
    : formatBlock([value], style);
  return [first.slice(2).trimStart(), ...rest];
}

function columnOf(text: string, { within, index }: PathStep): number {
  const key = isMap(within) ? (within.items[index].key as Node) : within;
  return columnAt(text, key.range?.[0] ?? 0);
}

/** Replaces one block collection with another. */
function replaceBlock(text: string, node: Node, rest: string[]): string {
  const start = node.range?.[0] ?? 0;
  const indent = rest[0].length - rest[0].trimStart().length;
  const moved = indented(
    rest.map(line => line.slice(indent)),
    columnAt(text, start),
  );
  return (
    text.slice(0, start) +
    moved.join(lineBreakAt(text, start)) +
    text.slice(endOfContent(text, node))
  );
}

function fillGap(
  text: string,
  { before, after }: Gap,
  first: string,
  rest: string[] = [],
): string {
  const head = first === '' ? before.replace(/[ \t]+$/, '') : before;
  const needsSpace = first !== '' && /\S$/.test(head) && !/[[{,]$/.test(head);
  const line = lineEnd(after, 0);
  const comment = after.slice(0, line);
  const lineBreak = lineBreakAt(text, before.length);
  return [
    head,
    needsSpace ? ' ' : '',
    first,
    comment.startsWith('#') ? ' ' : '',
    comment,
    ...rest.slice(1).map(each => lineBreak + each),
    after.slice(line),
  ].join('');
}

function gapAt(text: string, step: PathStep, node: Node | undefined): Gap {
  const without = (start: number, end: number): Gap => ({
    before: text.slice(0, start),
    after: text.slice(end),
  });
  if (!node?.range) {
    const { within, index } = step;
    const key = isMap(within) ? (within.items[index].key as Node) : within;
    const end = key.range?.[1] ?? 0;
    return { before: `${text.slice(0, end)}:`, after: text.slice(end) };
  }
  const [start, end] = node.range;
  if (node.srcToken?.type === 'block-scalar') {
    const { props } = node.srcToken;
    const header = props.find(({ type }) => type === 'block-scalar-header');
    const content = node.range[1] - node.srcToken.source.length;
    const headerEnd = start + (header as CST.SourceToken).source.length;
    const line = text.slice(headerEnd, content);
    const isLast = end === text.length && !text.endsWith('\n');
    return {
      before: text.slice(0, start),
      after: (isLast ? line.trimEnd() : line) + text.slice(end),
    };
  }
  const indicator = isBlock(node) ? endOfIndicators(step, node) : undefined;
  if (indicator === undefined) {
    return without(start, isBlock(node) ? endOfContent(text, node) : end);
  }
  return {
    before: text.slice(0, indicator),
    after:
      text.slice(indicator, lineEnd(text, indicator)) +
      text.slice(endOfContent(text, node)),
  };
}

/**
 * Returns the offset after the `:` or `-`, anchor and tag of a collection that
 * starts on a later line. Undefined if it starts on the same line.
 */
function endOfIndicators(
  { within, index }: PathStep,
  node: Node,
): number | undefined {
  const tokens = isMap(within)
    ? within.items[index].srcToken?.sep
    : (within.srcToken as CST.BlockSequence).items.find(
        item => item.value === node.srcToken,
      )?.start;
  const isTrivia = ({ type }: CST.SourceToken) =>
    type === 'space' || type === 'comment' || type === 'newline';
  const last = (tokens ?? []).findLastIndex(token => !isTrivia(token));
  const rest = (tokens ?? []).slice(last + 1);
  if (last < 0 || !rest.some(({ type }) => type === 'newline')) {
    return undefined;
  }
  return tokens![last].offset + tokens![last].source.length;
}

/** Returns the end of a node's last line, including its comment. */
export function endOfContent(text: string, node: Node): number {
  if (isBlock(node) && (isMap(node) || isSeq(node))) {
    const step = { within: node, index: node.items.length - 1 };
    const last = valueAt(step);
    const key = isMap(node) ? (node.items[step.index].key as Node) : node;
    return last?.range
      ? endOfContent(text, last)
      : lineEnd(text, key.range?.[1] ?? 0);
  }
  const end = node.range?.[1] ?? 0;
  // The range of a block scalar includes its last line break.
  return node.srcToken?.type === 'block-scalar' && text[end - 1] === '\n'
    ? lineEnd(text, end - 1)
    : lineEnd(text, end);
}
