/** Aligns the columns, with one line for each row. */
export function table(rows: string[][]): string[] {
  const width = (column: number) =>
    Math.max(...rows.map(row => row[column].length));
  return rows.map(row =>
    row
      .map((cell, column) => cell.replace(/\s+/g, ' ').padEnd(width(column)))
      .join('  ')
      .trimEnd(),
  );
}
