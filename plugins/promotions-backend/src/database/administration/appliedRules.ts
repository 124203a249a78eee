import { Knex } from 'knex';
import { wakePipelines } from '../pipelines/pipelineLinks';

const TABLE = 'change_log_configuration';

/**
 * Makes all pipelines due if the previous startup had other rules.
 *
 * @param digest - identifies the configured rules and the code of this replica
 */
export async function wakeIfRulesChanged(
  tx: Knex,
  digest: string,
  now: Date,
): Promise<void> {
  const updated = await tx(TABLE)
    .whereRaw("coalesce(digest, '') <> ?", [digest])
    .update({ digest });
  if (updated > 0) {
    await wakePipelines(tx, now);
  }
}

/**
 * Makes all pipelines due if a replica with other rules has started since this
 * one did. Called at shutdown, because this replica may have run, with its
 * outdated rules, the passes that the other one requested.
 */
export async function wakeIfRulesReplaced(
  tx: Knex,
  digest: string,
  now: Date,
): Promise<void> {
  if (await tx(TABLE).whereNot({ digest }).first('id')) {
    await wakePipelines(tx, now);
  }
}
