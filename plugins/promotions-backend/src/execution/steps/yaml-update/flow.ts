import { Bracketed, Span } from '../files/brackets';

/** A flow collection: a list or map in brackets. */
export interface Flow extends Bracketed {
  /** Offset of each item, after whitespace and comments. */
  heads: number[];
  /** The keys of a map as written. Undefined for a list. */
  names?: string[];
}

const WHITESPACE = '(?: |\\r?\\n|(?<=[ \\n])#[^\\n]*)*';
const WORD = '[\\w./$()+@=-]+(?::[\\w./$()+@=-]+)*';
const PLAIN = `(?=[\\w./$(+]|-\\w)${WORD}(?: ${WORD})*`;
const QUOTED = `"[^"\\\\\\n]*"|'[^'\\n]*'`;

/**
 * Matches whitespace, then the start of a value, a scalar with an optional
 * colon, or a comma or closing bracket.
 */
const TOKEN = new RegExp(
  `(${WHITESPACE})(?:(?:&[\\w-]+ +(?!\\*))?(?:([[{]|\\*[\\w-]+)|(${QUOTED})( *:)?|(${PLAIN})(:(?=[ \\r\\n]))?)|([,\\]}]))`,
  'y',
);

interface Level {
  /** Undefined for a list. */
  keys?: Set<string>;
  next: 'item' | 'value' | 'mark';
}

/**
 * Finds the items of a flow collection without the YAML parser.
 *
 * @param column - continuation lines must be indented beyond this column
 * @returns undefined if the syntax is unusual or invalid
 */
export function flowAt(
  text: string,
  start: number,
  column = -1,
): Flow | undefined {
  const [items, heads, names]: [Span[], number[], string[]] = [[], [], []];
  const levels: Level[] = [{ next: 'item' }];
  let itemStart = start + 1;
  TOKEN.lastIndex = start;
  do {
    const match = TOKEN.exec(text);
    if (!match) {
      return undefined;
    }
    const [all, whitespace, opening, quoted, colon, plain, plainColon, mark] =
      match;
    const end = TOKEN.lastIndex;
    const level = levels[levels.length - 1];
    const isTop = levels.length === 2;
    const closes = mark === ']' || mark === '}';
    // The closing bracket may align with the line of the opening one.
    if (!isIndented(whitespace, isTop && closes ? column - 1 : column)) {
      return undefined;
    }
    if (mark) {
      const fits = closes
        ? level.next !== 'value' && (mark === '}') === Boolean(level.keys)
        : level.next === 'mark';
      if (!fits) {
        return undefined;
      }
      if (isTop && level.next === 'mark') {
        items.push({ start: itemStart, end: end - 1 });
        itemStart = end;
      } else if (isTop && items.length > 0) {
        // Trailing comma.
        items[items.length - 1].end = end - 1;
      }
      if (closes) {
        levels.pop();
      } else {
        level.next = 'item';
      }
      continue;
    }
    const key = colon || plainColon ? quoted ?? plain : undefined;
    if (level.next !== (level.keys && key === undefined ? 'value' : 'item')) {
      return undefined;
    }
    if (isTop && level.next === 'item') {
      heads.push(end - all.length + whitespace.length);
    }
    if (key === undefined) {
      level.next = 'mark';
    } else {
      const name = quoted?.slice(1, -1) ?? plain;
      if (!level.keys || level.keys.has(name)) {
        return undefined;
      }
      level.keys.add(name);
      level.next = 'value';
      if (isTop) {
        names.push(key);
      }
    }
    if (opening === '[' || opening === '{') {
      levels.push({
        next: 'item',
        ...(opening === '{' && { keys: new Set() }),
      });
    }
  } while (levels.length > 1);
  return {
    start,
    end: TOKEN.lastIndex,
    items,
    heads,
    ...(text[start] === '{' && { names }),
  };
}

/** Whether the text after a line break is indented beyond the column. */
function isIndented(whitespace: string, column: number): boolean {
  const line = whitespace.lastIndexOf('\n');
  return line < 0 || whitespace.length - line - 1 > column;
}
