import { flowAt } from './flow';

const SCALAR =
  /(?:[\w./$(+^~=;][^\s:#]*(?::[^\s:#]+)*(?: [^\s:#]+(?::[^\s:#]+)*)*|"[^"\\\n]*"|'(?:[^'\n]|'')*')/;

/** Matches the rest of a line after a value. */
const REST = '(?: *(?:(?<=^| )#.*)?)\\r?$';
const REST_OF_LINE = new RegExp(REST, 'my');

/**
 * Captures indentation, dashes, key and anchor, then a bracket, block scalar
 * indicator or value.
 */
const LINE = new RegExp(
  `( *)((?:- +)*(?:-(?= *\\r?$))?)(?:("[^"\\\\\\n]*"|[A-Za-z_][\\w./-]*|<<):(?= |\\r?$) *)?(&[\\w-]+(?= |\\r?$) *)?(?:([[{])|(?:([|>][+-]?)|(${SCALAR.source}|\\*[\\w-]+))?${REST})`,
  'my',
);

/** Matches the document start marker and any comments before it. */
const DOCUMENT_START = /^(?:(?:#.*)?\r?\n)*---(?: +#.*)?\r?\n/;

/** Line breaks that parsers disagree on. */
const UNUSUAL_LINE_BREAK = /\r(?!\n)|[\x85\u2028\u2029]/;

interface Level {
  column: number;
  /** Undefined for a list. */
  keys?: Set<string>;
  /** Whether its last item has no value yet. */
  isOpen: boolean;
}

/**
 * Fast syntax check. Returns true if the text uses only common constructs and
 * is certainly valid YAML; false means that it needs the full parser.
 */
export function isSimpleYaml(text: string): boolean {
  if (UNUSUAL_LINE_BREAK.test(text)) {
    return false;
  }
  const levels: Level[] = [];
  for (
    let line = DOCUMENT_START.exec(text)?.[0].length ?? 0;
    line < text.length;

  ) {
    LINE.lastIndex = line;
    const match = LINE.exec(text);
    if (!match) {
      return false;
    }
    const [, { length: indent }, dashes, key, anchor, bracket, mark, value] =
      match;
    const end = LINE.lastIndex;
    line = end + 1;
    if (!dashes && key === undefined) {
      if (anchor || mark || value || (bracket && levels.length > 0)) {
        return false;
      }
      if (!bracket) {
        continue;
      }
      // Nothing else may follow.
      levels.push({ column: -1, isOpen: false });
    }
    let column = indent;
    for (const dash of dashes.match(/- */g) ?? []) {
      if (!enter(levels, column)) {
        return false;
      }
      column += dash.length;
    }
    if (key !== undefined && !enter(levels, column, key.replace(/"/g, ''))) {
      return false;
    }
    const level = levels[levels.length - 1];
    level.isOpen = !bracket && !mark && value === undefined;
    if (bracket) {
      const flow = flowAt(text, end - 1, level.column);
      REST_OF_LINE.lastIndex = flow?.end ?? 0;
      if (!flow || !REST_OF_LINE.test(text)) {
        return false;
      }
      line = REST_OF_LINE.lastIndex + 1;
    }
    if (mark) {
      const next = endOfBlockScalar(text, line, level.column);
      if (next === undefined) {
        return false;
      }
      line = next;
    }
  }
  return true;
}

/**
 * Moves to the list or map that has an item at the column. Returns false for
 * bad nesting or a duplicate key.
 */
function enter(levels: Level[], column: number, key?: string): boolean {
  const isMap = key !== undefined;
  const isFirst = levels.length === 0;
  let top = levels[levels.length - 1];
  while (
    top &&
    (top.column > column || (top.column === column && isMap && !top.keys))
  ) {
    levels.pop();
    top = levels[levels.length - 1];
  }
  const isSame = top?.column === column && isMap === Boolean(top.keys);
  if (!isSame) {
    if (top ? !top.isOpen : !isFirst) {
      return false;
    }
    if (top) {
      top.isOpen = false;
    }
    top = { column, isOpen: true, ...(isMap && { keys: new Set() }) };
    levels.push(top);
  }
  top.isOpen = true;
  if (!isMap) {
    return true;
  }
  const isNew = !top.keys!.has(key);
  top.keys!.add(key);
  return isNew;
}

/** Skips a block scalar. Returns undefined if its indentation is unusual. */
function endOfBlockScalar(
  text: string,
  start: number,
  column: number,
): number | undefined {
  let minIndent = -1;
  for (let line = start; line < text.length; ) {
    let head = line;
    while (text[head] === ' ') {
      head += 1;
    }
    const end = text.indexOf('\n', head) + 1 || text.length;
    if (/[^\s]/.test(text[head] ?? ' ')) {
      if (head - line <= column) {
        return line;
      }
      minIndent = minIndent < 0 ? head - line : minIndent;
      if (head - line < minIndent) {
        return undefined;
      }
    } else if (minIndent < 0 || text[head] === '\t') {
      return undefined;
    }
    line = end;
  }
  return text.length;
}
