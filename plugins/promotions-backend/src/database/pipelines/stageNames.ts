import { Knex } from 'knex';

/** Any activity in a stage leaves a row in one of these tables. */
const TABLES = ['timeline', 'promotions', 'stays', 'conditions'];

/** Returns the names of all stages that ever had activity. */
export async function listStageNames(
  tx: Knex,
  pipelineId: string,
): Promise<string[]> {
  const [first, ...rest] = TABLES.map(table =>
    tx(table)
      .distinct('stage')
      .where({ pipeline_id: pipelineId })
      .whereNotNull('stage'),
  );
  const rows: Array<{ stage: string }> = await first.union(rest);
  return rows.map(({ stage }) => stage).sort();
}
