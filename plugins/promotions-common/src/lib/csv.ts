/** CSV rows, starting with the header. */
export type CsvRows = Array<Array<string | number | boolean | undefined>>;

/** Matches text that a spreadsheet would run as a formula. */
const FORMULA = /^(?:[\t\r\n]|\s*[=+\-@＝＋－＠])/;

/**
 * Writes CSV as in RFC 4180. Text that looks like a formula gets a leading
 * apostrophe, so that it stays text.
 */
export function toCsv(rows: CsvRows): string {
  return rows.map(row => `${row.map(field).join(',')}\r\n`).join('');
}

function field(value: CsvRows[number][number]): string {
  if (typeof value !== 'string') {
    return String(value ?? '');
  }
  // In some languages, spreadsheets start a cell at each semicolon.
  const text = value
    .split(';')
    .map(part => (FORMULA.test(part) ? `'${part}` : part))
    .join(';');
  return /[",;\t\r\n]/.test(text) ? `"${text.replace(/"/g, '""')}"` : text;
}
