/** The used part of a better-sqlite3 connection. */
export interface Connection {
  inTransaction: boolean;
  pragma(pragma: string): unknown;
  prepare(sql: string): {
    all(): Array<Record<string, unknown>>;
    run(values?: unknown[]): void;
  };
  serialize(): Buffer;
  close(): void;
}

/** Most files create fewer databases. Each retains megabytes of statements. */
const MAX_IDLE = 24;

/** A connection is discarded if a test has changed one of these. */
const SETTINGS = [
  'schema_version',
  'temp.schema_version',
  'foreign_keys',
  'query_only',
];

const readSettings = (connection: Connection) =>
  JSON.stringify(SETTINGS.map(name => connection.pragma(name)));

/**
 * Restores the rows of used SQLite databases, so that later tests reuse their
 * compiled statements.
 */
export class RecycledConnections {
  readonly #idle: Connection[] = [];
  readonly #settings: string;
  /**
   * In order of creation, so that a table precedes those that refer to it.
   * `sqlite_sequence` is first, because inserts into the others update it.
   */
  readonly #tables: Array<{ name: unknown; rows: unknown[][] }>;

  /** @param original - a database in the state to restore */
  constructor(original: Connection) {
    this.#settings = readSettings(original);
    this.#tables = original
      .prepare(
        "select name from sqlite_master where type = 'table' order by name <> 'sqlite_sequence', rowid",
      )
      .all()
      .map(({ name }) => ({
        name,
        rows: original
          .prepare(`select * from "${name}"`)
          .all()
          .map(Object.values),
      }));
  }

  take(): Connection | undefined {
    return this.#idle.pop();
  }

  release(connection: Connection): void {
    if (
      this.#idle.length < MAX_IDLE &&
      !connection.inTransaction &&
      readSettings(connection) === this.#settings
    ) {
      this.#restore(connection);
      this.#idle.push(connection);
    } else {
      connection.close();
    }
  }

  #restore(connection: Connection): void {
    for (const { name } of [...this.#tables].reverse()) {
      connection.prepare(`delete from "${name}"`).run();
    }
    for (const { name, rows } of this.#tables) {
      for (const row of rows) {
        const marks = row.map(() => '?').join();
        connection.prepare(`insert into "${name}" values (${marks})`).run(row);
      }
    }
  }
}
