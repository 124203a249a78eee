import { Knex } from 'knex';

/**
 * Returns the IDs of pipelines whose task authorizations lack an environment.
 */
export function listPipelinesWithUnboundTasks(tx: Knex): Promise<string[]> {
  return tx('task_authorizations')
    .whereNull('environment')
    .distinct()
    .pluck('pipeline_id');
}
