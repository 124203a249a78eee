import { Knex } from 'knex';
import { isPostgres } from '../sql/dialect';

/** Captures the queries that `work` makes, excluding transaction control. */
export async function queriesOf(
  knex: Knex,
  work: () => Promise<unknown>,
): Promise<Array<{ sql: string; bindings: Knex.RawBinding[] }>> {
  const queries: Array<{ sql: string; bindings: Knex.RawBinding[] }> = [];
  const listener = (query: { sql: string; bindings: Knex.RawBinding[] }) => {
    if (!/^(begin|commit|set transaction|set local)/i.test(query.sql)) {
      queries.push(query);
    }
  };
  knex.on('query', listener);
  await work();
  knex.off('query', listener);
  return queries;
}

/** Counts the rows that the database returns while `work` runs. */
export async function rowsReadBy(
  knex: Knex,
  work: () => Promise<unknown>,
): Promise<number> {
  let count = 0;
  const onResponse = (response?: { rows?: unknown[] }) => {
    count += [response?.rows ?? response ?? []].flat().length;
  };
  const connection = await knex.client.acquireConnection();
  await knex.client.releaseConnection(connection);
  // `manyRows` reads from SQLite without Knex, which then reports no response.
  const onQuery = (query: Query & { __knexUid?: string }) => {
    if (!query.__knexUid) {
      count += connection.prepare(query.sql).all(...query.bindings).length;
    }
  };
  knex.on('query-response', onResponse).on('query', onQuery);
  await work();
  knex.off('query-response', onResponse).off('query', onQuery);
  return count;
}

interface Query {
  sql: string;
  bindings: Knex.RawBinding[];
}

interface PlanNode {
  'Relation Name'?: string;
  'Actual Rows': number;
  'Actual Loops': number;
  'Rows Removed by Filter'?: number;
  Plans?: PlanNode[];
}

/**
 * Lists what the queries scan. For PostgreSQL, these are the tables of which a
 * step examines more than `maxRows`. SQLite reports no counts, so they are the
 * indexes that it searches by pipeline alone.
 */
export async function scansOf(knex: Knex, queries: Query[], maxRows: number) {
  const connection = await knex.client.acquireConnection();
  const large = (node: PlanNode): string[] => {
    const rows = node['Actual Rows'] + (node['Rows Removed by Filter'] ?? 0);
    const table =
      rows * node['Actual Loops'] > maxRows && node['Relation Name'];
    return [...(table ? [table] : []), ...(node.Plans ?? []).flatMap(large)];
  };
  if (isPostgres(knex)) {
    // At this size, reading a whole table can still be the cheapest plan.
    await connection.query(
      'set enable_seqscan = off; set random_page_cost = 1',
    );
  }
  const scans: string[] = [];
  for (const { sql, bindings } of queries) {
    if (isPostgres(knex)) {
      const explain = `explain (analyze, format json) ${sql}`;
      const { rows } = await connection.query(explain, bindings);
      scans.push(...large(rows[0]['QUERY PLAN'][0].Plan));
    } else {
      const explain = connection.prepare(`explain query plan ${sql}`);
      for (const { detail } of explain.all(...bindings)) {
        scans.push(
          ...(/(\w+) \(pipeline_id=\?\)$/.exec(detail)?.slice(1) ?? []),
        );
      }
    }
  }
  await knex.client.releaseConnection(connection);
  return scans;
}
