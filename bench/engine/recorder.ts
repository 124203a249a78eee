import knexFactory, { Knex } from 'knex';

/** A statement as it was sent to the database. */
export interface Recorded {
  /** Statements of the same connection are sequential. */
  connection: string;
  sql: string;
  bindings: unknown[];
}

/** A committed promotion. */
export interface Created {
  pipelineId: string;
  /** Commit time in epoch milliseconds. */
  at: number;
}

interface Query {
  sql: string;
  bindings?: unknown[];
}

type KnexClient = Knex.Client & {
  query(connection: Connection, query: Query | string): Promise<unknown>;
};

interface Connection {
  __knexUid: string;
}

/** Observes the plugin's SQL statements. */
export class Recorder {
  readonly #pending = new Map<string, string[]>();
  readonly #passing = new Set<string>();
  readonly #finishing = new Map<string, number>();
  #statements?: Recorded[];
  created: Created[] = [];
  /** Number of commits that changed a pipeline. */
  passes = 0;
  firstPassAt = 0;
  lastPassAt = 0;
  /** Number of succeeded promotions. */
  finished = 0;
  finishedAt = 0;
  /** Number of commits since the last reset. */
  count = 0;

  install() {
    const { Client } = knexFactory as unknown as {
      Client: { prototype: KnexClient };
    };
    const { prototype } = Client;
    const original = prototype.query;
    const { before, after } = {
      before: this.#before.bind(this),
      after: this.#after.bind(this),
    };
    prototype.query = async function query(connection, statement) {
      if (!isPluginClient(this)) {
        return original.call(this, connection, statement);
      }
      const { sql, bindings = [] } =
        typeof statement === 'string' ? { sql: statement } : statement;
      before(this, connection.__knexUid, sql, bindings);
      const result = await original.call(this, connection, statement);
      after(connection.__knexUid, sql);
      return result;
    };
  }

  reset() {
    this.count = 0;
    this.passes = 0;
    this.firstPassAt = 0;
    this.lastPassAt = 0;
    this.created = [];
    this.finished = 0;
    this.finishedAt = 0;
  }

  start() {
    this.#statements = [];
  }

  stop(): Recorded[] {
    const recorded = this.#statements ?? [];
    this.#statements = undefined;
    return recorded;
  }

  #before(
    client: KnexClient,
    connection: string,
    sql: string,
    bindings: unknown[],
  ) {
    this.#statements?.push({
      connection,
      sql: client.positionBindings(sql),
      bindings: [...bindings],
    });
    this.#notePending(connection, sql, bindings);
  }

  #notePending(connection: string, sql: string, bindings: unknown[]) {
    if (/\binsert into .promotions. /.test(sql)) {
      const ids = this.#pending.get(connection) ?? [];
      ids.push(...bindings.filter(value => typeof value === 'string'));
      this.#pending.set(connection, ids);
    } else if (/^update .pipelines. (?!set .projected)/.test(sql)) {
      this.#passing.add(connection);
    } else if (
      /^update .promotions. /.test(sql) &&
      bindings.includes('Succeeded')
    ) {
      const count = this.#finishing.get(connection) ?? 0;
      this.#finishing.set(connection, count + 1);
    }
  }

  #after(connection: string, sql: string) {
    const now = Date.now();
    if (/^commit/i.test(sql)) {
      this.count += 1;
      if (this.#passing.has(connection)) {
        this.passes += 1;
        this.firstPassAt ||= now;
        this.lastPassAt = now;
      }
      for (const pipelineId of this.#pending.get(connection) ?? []) {
        this.created.push({ pipelineId, at: now });
      }
      const finishing = this.#finishing.get(connection) ?? 0;
      this.finished += finishing;
      this.finishedAt = finishing > 0 ? now : this.finishedAt;
      this.#forget(connection);
    } else if (/^rollback/i.test(sql)) {
      this.#forget(connection);
    }
  }

  #forget(connection: string) {
    this.#pending.delete(connection);
    this.#passing.delete(connection);
    this.#finishing.delete(connection);
  }
}

function isPluginClient({ config }: KnexClient): boolean {
  const { searchPath, connection } = config as {
    searchPath?: string | string[];
    connection?: { filename?: string };
  };
  return (
    String(searchPath).includes('promotions') ||
    Boolean(connection?.filename?.includes('promotions'))
  );
}
