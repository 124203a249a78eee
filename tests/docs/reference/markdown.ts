const ESCAPES: Record<string, string> = { '<': '&lt;', '*': '\\*' };

/** Formats text as inline code. */
export function code(text: string): string {
  return `\`${text}\``;
}

/** Formats values as a comma-separated list of inline code. */
export function codeList(values: readonly string[]): string {
  return values.map(code).join(', ');
}

/** Turns a description into one line of Markdown that ends with a period. */
export function sentence(text = ''): string {
  return text
    .replace(/\s+/g, ' ')
    .trim()
    .replace(/`[^`]*`|[<*]/g, match => ESCAPES[match] ?? match)
    .replace(/([^.])$/, '$1.');
}

/** Builds a table. Prettier aligns the columns afterwards. */
export function table(header: string[], rows: string[][]): string {
  return [header, header.map(() => '---'), ...rows]
    .map(cells => cells.map(cell => cell.replaceAll('|', '\\|')).join(' | '))
    .map(row => `| ${row} |`)
    .join('\n');
}

/** Joins paragraphs, headings and tables, and drops the empty ones. */
export function paragraphs(...parts: string[]): string {
  return parts.filter(Boolean).join('\n\n');
}
