import { describeEachDatabase } from '@promotions/testkit/databases';
import { Knex } from 'knex';
import { queriesOf } from '../__testUtils__/queries';
import { isPostgres, rowsOf } from '../sql/dialect';
import { addEntries, listEntries } from './entries';

const ENTRIES = 1_500;
const LIMIT = 5;

interface PlanNode {
  'Actual Rows': number;
  'Actual Loops': number;
  'Rows Removed by Filter'?: number;
  Plans?: PlanNode[];
}

/** Returns the largest number of rows that any node of the plan handled. */
function mostRows(node: PlanNode): number {
  const rows = node['Actual Rows'] + (node['Rows Removed by Filter'] ?? 0);
  const children = (node.Plans ?? []).map(mostRows);
  return Math.max(rows * node['Actual Loops'], ...children);
}

/** Returns the parts of a query's plan whose cost grows with the log. */
async function unboundedParts(
  knex: Knex,
  { sql, bindings }: { sql: string; bindings: Knex.RawBinding[] },
): Promise<string[]> {
  if (isPostgres(knex)) {
    const [row] = await rowsOf<Record<string, Array<{ Plan: PlanNode }>>>(
      knex,
      `explain (analyze, format json) ${sql.replace(/\$\d+/g, '?')}`,
      bindings,
    );
    const [{ Plan: plan }] = row['QUERY PLAN'];
    return mostRows(plan) > 4 * (LIMIT + 1) ? [JSON.stringify(plan)] : [];
  }
  const plan = await rowsOf<{ detail: string }>(
    knex,
    `explain query plan ${sql}`,
    bindings,
  );
  const details = plan.map(({ detail }) => detail);
  const sorts = details.filter(detail => detail.includes('TEMP B-TREE'));
  return [
    ...details.filter(detail => /^SCAN (?!wanted)/.test(detail)),
    // The index must apply the cursor, not only the filter.
    ...details.filter(
      detail =>
        detail.startsWith('SEARCH change_log_filters') &&
        !detail.includes('(at,entry_id)<'),
    ),
    // Only the candidates of the page may be sorted.
    ...sorts.slice(1),
  ];
}

describeEachDatabase('a page of the change log', databases => {
  it('reads a bounded number of rows, at any depth and with any filters', async () => {
    const { knex } = await databases.create();
    // Each filter matches half of the log, but some combinations match nothing.
    await addEntries(
      knex,
      Array.from({ length: ENTRIES }, (_, n) => ({
        id: `entry-${n}`,
        at: new Date(Math.floor(n / 3) * 1000).toISOString(),
        kind: 'promotion',
        outcome: 'Succeeded',
        environments: [`environment-${n % 2}`],
        owners: [`owner-${n % 2}`],
        entityRef: `entity-${n % 2}`,
        pipelineId: `pipeline-${n % 2}`,
      })),
    );
    if (isPostgres(knex)) {
      await knex.raw('analyze');
    }
    const to = new Date(100_000).toISOString();
    const { nextCursor: cursor } = await listEntries(knex, { to, limit: 1 });
    const environments = ['environment-0'];

    for (const [query, count] of [
      [{}, LIMIT],
      [{ to }, LIMIT],
      [{ to, cursor, environments }, LIMIT],
      [{ environments, owner: 'owner-0', entityRef: 'entity-0' }, LIMIT],
      [{ environments, owner: 'owner-1' }, 0],
      [{ environments, entityRef: 'entity-1' }, 0],
      [{ category: 'rules' as const }, 0],
    ] as const) {
      const queries = await queriesOf(knex, async () => {
        const page = await listEntries(knex, { ...query, limit: LIMIT });
        expect(page.items).toHaveLength(count);
      });
      expect(queries.length).toBeLessThanOrEqual(2);
      expect(await unboundedParts(knex, queries.at(-1)!)).toEqual([]);
    }
  });
});
