import { Client } from 'pg';
import { FaultPoints } from './FaultPoints';
import { QueryResult, Connection, TracedQuery } from './TracedQuery';

type Callback = (error: Error | null, result?: QueryResult) => void;

const BROKEN = 'Connection terminated unexpectedly';

/**
 * Adds fault points to the plugin's writes: each statement in a transaction,
 * each commit, and each write outside a transaction. Statements that affect no
 * rows, such as polling an empty queue, are not points.
 */
export function hookDatabase(points: FaultPoints) {
  const connections = new WeakMap<object, Connection>();
  const original = Client.prototype.query;
  Client.prototype.query = function query(this: Client, ...args: unknown[]) {
    const [text, values] = textAndValues(args);
    const callback = args.at(-1);
    if (text === undefined || typeof callback !== 'function') {
      return original.apply(this, args);
    }
    const connection = connections.get(this) ?? {};
    connections.set(this, connection);
    const traced = new TracedQuery(points, connection, () =>
      destroySocket(this),
    );
    const done = callback as Callback;
    if (traced.before(text, values)) {
      setImmediate(() => done(new Error(BROKEN)));
      return undefined;
    }
    return original.apply(this, [
      ...args.slice(0, -1),
      (error: Error | null, answer?: QueryResult) =>
        !error && traced.after(answer)
          ? done(new Error(BROKEN))
          : done(error, answer),
    ]);
  };
}

function textAndValues(args: unknown[]): [string | undefined, unknown[]] {
  const [first, second] = args;
  if (typeof first === 'string') {
    return [first, Array.isArray(second) ? second : []];
  }
  const config = first as { text?: unknown; values?: unknown[] } | undefined;
  return typeof config?.text === 'string'
    ? [config.text, config.values ?? []]
    : [undefined, []];
}

/** Destroys the socket without notifying the server, like a network failure. */
function destroySocket(client: Client) {
  (
    client as unknown as { connection: { stream: { destroy(): void } } }
  ).connection.stream.destroy();
}
