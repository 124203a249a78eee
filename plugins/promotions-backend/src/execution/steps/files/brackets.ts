/** A range of offsets in a text. */
export interface Span {
  start: number;
  end: number;
}

export interface Bracketed extends Span {
  /** The items between the brackets. */
  items: Span[];
}

/** Describes how to write a new item. */
export interface Addition {
  /** @param column - the indentation, if the item gets its own line */
  write(column?: string): string;
  /** Matches a comment in this file format. */
  comment: RegExp;
}

/**
 * Appends an item to a bracketed collection in the style of its last item: on
 * the same line or a new one, with or without a trailing comma.
 */
export function appendItem(
  text: string,
  { end, items }: Bracketed,
  { write, comment }: Addition,
): string {
  const last = items[items.length - 1];
  const comma = commaAfter(text, last.end, comment);
  const line = text.lastIndexOf('\n', last.start - 1) + 1;
  const column = text.slice(line, last.start);
  const found = text.indexOf('\n', Math.max(last.end, comma ?? 0));
  if (column.trim() === '' && found >= 0 && found < end) {
    const lineEnd = text[found - 1] === '\r' ? found - 1 : found;
    const lineBreak = text.slice(lineEnd, found + 1);
    return [
      text.slice(0, last.end),
      comma === undefined ? ',' : '',
      text.slice(last.end, lineEnd),
      lineBreak,
      column,
      write(column),
      comma === undefined ? '' : ',',
      text.slice(lineEnd),
    ].join('');
  }
  const at = comma ?? last.end;
  const space = items.length > 1 ? spaceAfterComma(text, items) : ' ';
  return [
    text.slice(0, at),
    comma === undefined ? ',' : '',
    space,
    write(),
    comma === undefined ? '' : ',',
    text.slice(at),
  ].join('');
}

/** Returns the offset after the next comma, if one follows. */
function commaAfter(
  text: string,
  position: number,
  comment: RegExp,
): number | undefined {
  const trivia = new RegExp(`(?:\\s|${comment.source})*`, 'y');
  trivia.lastIndex = position;
  trivia.exec(text);
  return text[trivia.lastIndex] === ',' ? trivia.lastIndex + 1 : undefined;
}

/** Returns the whitespace that follows a comma on the same line. */
function spaceAfterComma(text: string, items: Span[]): string {
  const [before, last] = items.slice(-2);
  return /^,([ \t]*)$/.exec(text.slice(before.end, last.start))?.[1] ?? ' ';
}
