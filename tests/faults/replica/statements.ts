/** The write that a statement performs, parsed from its SQL and bindings. */
export interface Statement {
  verb: 'insert' | 'update' | 'delete';
  table: string;
  /** The inserted rows, or the SET and WHERE values of an update. */
  rows: Array<Record<string, unknown>>;
}

/** Tables that hold no pipeline data. */
const IGNORED_TABLES = /^(knex_|backstage_backend_|promotions_queue)/;

/** Fleet rows are derived on a timer, so their writes are not reproducible. */
const DERIVED = /\bfleet_(rows|facets)\b/;

/**
 * Matches the inserts of a batched statement, which starts with `with added_0`.
 */
const BATCHED_INSERT =
  /added_\d+ as \((insert into .+?)\)(?=, added_\d+ as \(insert| select 1$)/gs;

/** Returns an empty list for a statement that writes nothing. */
export function readStatements(
  text: string,
  values: readonly unknown[],
): Statement[] {
  const added = [...text.matchAll(BATCHED_INSERT)].map(([, insert]) => insert);
  return (added.length > 0 ? added : [text]).flatMap(
    part => readStatement(part, values) ?? [],
  );
}

function readStatement(
  text: string,
  values: readonly unknown[],
): Statement | undefined {
  const match =
    /^\s*(?:with .+? )?(insert) into "?([\w.]+)"?|^\s*(update) "?([\w.]+)"?|^\s*(delete) from "?([\w.]+)"?/is.exec(
      text,
    );
  if (!match) {
    return undefined;
  }
  const verb = (match[1] ?? match[3] ?? match[5]).toLowerCase();
  const table = match[2] ?? match[4] ?? match[6];
  if (IGNORED_TABLES.test(table) || DERIVED.test(text)) {
    return undefined;
  }
  return {
    verb: verb as Statement['verb'],
    table,
    rows:
      verb === 'insert'
        ? insertedRows(text, values)
        : [assignments(text, values)],
  };
}

function insertedRows(text: string, values: readonly unknown[]) {
  const match = /\(([^)]*)\)\s*(?:values|select)\s*(.*)$/is.exec(text);
  if (!match) {
    return [{}];
  }
  const columns = match[1].split(',').map(unquote);
  const selected = [...match[2].matchAll(/cast\((\$\d+) as \w+\)/gi)];
  const rows = Math.floor(selected.length / columns.length);
  if (rows > 0) {
    return Array.from({ length: rows }, (_, row) =>
      Object.fromEntries(
        columns.map((column, n) => [
          column,
          valueOf(selected[row * columns.length + n][1], values),
        ]),
      ),
    );
  }
  const tuples = match[2].match(/\((?:\$\d+|default|null|, )+\)/gi) ?? [];
  return tuples.map(tuple => {
    const tokens = tuple.slice(1, -1).split(', ');
    return Object.fromEntries(
      columns.map((column, n) => [column, valueOf(tokens[n], values)]),
    );
  });
}

function assignments(text: string, values: readonly unknown[]) {
  const found: Record<string, unknown> = {};
  for (const [, column, token] of text.matchAll(/"(\w+)" = (\$\d+)/g)) {
    found[column] ??= valueOf(token, values);
  }
  return found;
}

function valueOf(token: string | undefined, values: readonly unknown[]) {
  return token?.startsWith('$') ? values[Number(token.slice(1)) - 1] : null;
}

function unquote(name: string): string {
  return name.trim().replaceAll('"', '');
}

/** Columns that distinguish statements on the same table. */
const LABEL_COLUMNS = ['kind', 'step_id', 'phase', 'state'];

/** A label that is stable across runs. */
function labelOf({ verb, table, rows }: Statement): string {
  const labels = rows.map(row =>
    LABEL_COLUMNS.flatMap(column => {
      const value = row[column];
      return typeof value === 'string' ? [value] : [];
    }).join(' '),
  );
  const details = [...new Set(labels.filter(Boolean))].sort().join(', ');
  return `${verb} ${table}${details && ` (${details})`}`;
}

/** One label for a group of statements. */
export function labelOfAll(written: Statement[]): string {
  return [...new Set(written.map(labelOf))].sort().join(' + ');
}
