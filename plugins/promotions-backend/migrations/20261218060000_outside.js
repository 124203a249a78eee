/*
 * Records the external revisions that steps produce, which are matched against
 * reported deployments. See the first migration for storage conventions.
 */

// @ts-check

/**
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  const isPostgres = knex.client.config.client.includes('pg');
  for (const steps of ['promotion_steps', 'task_steps']) {
    await knex.schema.alterTable(steps, table => {
      table.text('left_outside').comment('JSON: see OutsideRevision');
    });
  }
  // Earlier pushes are recorded only in step outputs.
  const pushed = isPostgres
    ? `json_build_array(json_build_object(
        'revision', output::json ->> 'commit', 'branch', output::json ->> 'branch'
      ))::text`
    : `json_array(json_object(
        'revision', json_extract(output, '$.commit'), 'branch', json_extract(output, '$.branch')
      ))`;
  await knex.raw(
    `update promotion_steps set left_outside = ${pushed}
      where uses = 'git-push' and state = 'Succeeded' and output like '%"commit":"%'`,
  );
  await knex.raw(
    'create index promotion_steps_left_idx on promotion_steps (promotion_id) where left_outside is not null',
  );
  // Stages may be waiting on a report that did not match any freight.
  // Re-evaluate those reports; any that still do not match become drift again.
  await knex('target_states').whereNull('freight_id').update({ drift: false });
  await knex('pipelines')
    .whereNull('archived_at')
    .whereIn('id', query =>
      query.select('pipeline_id').from('target_states').whereNull('freight_id'),
    )
    .update({ wake_at: 0 });
};

/**
 * @param {import('knex').Knex} knex
 */
exports.down = async function down(knex) {
  await knex('target_states').whereNull('freight_id').update({ drift: true });
  await knex.raw('drop index promotion_steps_left_idx');
  for (const steps of ['promotion_steps', 'task_steps']) {
    // On SQLite, the schema builder would recreate the table.
    await knex.raw('alter table ?? drop column left_outside', [steps]);
  }
};
