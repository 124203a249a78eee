/** A part of a text. */
export interface Span {
  start: number;
  end: number;
}

export interface Bracketed extends Span {
  /** What stands between the brackets. */
  items: Span[];
}

/** How something is written that is added. */
export interface Addition {
  /**
   * @param column - the blanks before it, where it stands on a line of its own
   */
  write(column?: string): string;
  /** What a comment looks like. */
  comment: RegExp;
}

/**
 * The text with something added at the end of what stands between brackets, in
 * the way in which the last one there is written: on the same line, or on a
 * line of its own, with a comma at the end or without.
 */
export function addWithin(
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
  const blank = items.length > 1 ? blankBetween(text, items) : ' ';
  return [
    text.slice(0, at),
    comma === undefined ? ',' : '',
    blank,
    write(),
    comma === undefined ? '' : ',',
    text.slice(at),
  ].join('');
}

/** Behind the comma that follows, if there is one. */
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

/** What follows a comma on the same line. */
function blankBetween(text: string, items: Span[]): string {
  const [before, last] = items.slice(-2);
  return /^,([ \t]*)$/.exec(text.slice(before.end, last.start))?.[1] ?? ' ';
}
