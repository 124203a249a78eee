/** Returns the end of the line at a position, excluding the line break. */
export function lineEnd(text: string, position: number): number {
  const found = text.indexOf('\n', position);
  const end = found < 0 ? text.length : found;
  return text[end - 1] === '\r' ? end - 1 : end;
}

export function lineStart(text: string, position: number): number {
  return position === 0 ? 0 : text.lastIndexOf('\n', position - 1) + 1;
}

export function columnAt(text: string, position: number): number {
  return position - lineStart(text, position);
}

/**
 * Returns the line break of the line at a position, or else of the previous
 * line.
 */
export function lineBreakAt(text: string, position: number): string {
  const after = text.indexOf('\n', position);
  const found = after < 0 ? text.lastIndexOf('\n') : after;
  return found > 0 && text[found - 1] === '\r' ? '\r\n' : '\n';
}

/** Indents all lines but the first. */
export function indented(lines: string[], column: number): string[] {
  return lines.map((line, index) =>
    line === '' || index === 0 ? line : ' '.repeat(column) + line,
  );
}
