import { monotonic, FaultPoints, StepWrite } from './FaultPoints';
import { labelOfAll, readStatements, Statement } from './statements';

/** The used part of a query result. */
export type QueryResult = { rowCount?: number | null } | undefined;

/** The tracked state of one database connection. */
export interface Connection {
  /** Its current search path. */
  schema?: string;
  /** Writes of the open transaction; undefined outside a transaction. */
  written?: Statement[];
}

/** The schema of the plugin under test. */
const SCHEMA = 'promotions';
/**
 * A commit is labeled after the statements that match the first applicable
 * predicate.
 */
const LABEL_PRIORITY: Array<(statement: Statement) => boolean> = [
  ({ table }) => table === 'timeline',
  ({ table, verb }) => /_steps$/.test(table) && verb !== 'delete',
  ({ table }) => !['pipelines', 'outbox', 'waits'].includes(table),
  () => true,
];

/** Traces one query from sending to result. */
export class TracedQuery {
  readonly #sentAt = monotonic();
  #point?: { label: string; occurrence: number };
  #steps: StepWrite[] = [];
  #statements: Statement[] = [];

  constructor(
    private readonly points: FaultPoints,
    private readonly connection: Connection,
    private readonly cut: () => void,
  ) {}

  /** @returns whether the connection was cut before the query was sent */
  before(text: string, values: unknown[]): boolean {
    const { connection, points } = this;
    const schema = /^set search_path to "(\w+)"/i.exec(text)?.[1];
    connection.schema = schema ?? connection.schema;
    if (connection.schema !== SCHEMA) {
      return false;
    }
    if (/^\s*begin[\w\s]*;?\s*$/i.test(text)) {
      connection.written = [];
    } else if (/^\s*rollback/i.test(text)) {
      connection.written = undefined;
    } else if (/^\s*commit/i.test(text)) {
      const written = connection.written ?? [];
      connection.written = undefined;
      if (points.isRecording && written.length > 0) {
        const label = `commit: ${nameOf(written)}`;
        this.#point = { label, occurrence: points.count(label) };
        this.#steps = stepsOf(written);
        return this.#reach('before');
      }
    } else if (points.isRecording) {
      this.#statements = readStatements(text, values);
    }
    return false;
  }

  /** @returns whether the connection was cut before the result arrived */
  after(result: QueryResult): boolean {
    const { connection, points } = this;
    if (this.#point) {
      return this.#reach('after');
    }
    const statements = this.#statements;
    if (statements.length === 0 || !result?.rowCount || !points.isRecording) {
      return false;
    }
    connection.written?.push(...statements);
    const kind = connection.written ? 'statement' : 'write';
    const label = `${kind}: ${labelOfAll(statements)}`;
    this.#point = { label, occurrence: points.count(label) };
    if (!connection.written) {
      this.#steps = stepsOf(statements);
    }
    return this.#reach('after');
  }

  #reach(moment: 'before' | 'after'): boolean {
    return this.points.reach(
      { ...this.#point!, moment },
      { steps: this.#steps, sentAt: this.#sentAt },
      this.cut,
    );
  }
}

function nameOf(written: Statement[]): string {
  const naming = LABEL_PRIORITY.find(names => written.some(names));
  return labelOfAll(written.filter(naming!));
}

function stepsOf(written: Statement[]): StepWrite[] {
  return written
    .filter(({ table }) => /^(promotion|task)_steps$/.test(table))
    .flatMap(({ rows }) => rows)
    .map(row => ({
      work: String(row.promotion_id ?? row.task_id),
      step: String(row.step_id),
      state: String(row.state),
    }));
}
