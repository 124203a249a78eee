// @ts-check

/**
 * Records what objections follow from: a failed verification until another one
 * completes, and the kind and request time of a rollback.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex.schema.alterTable('stage_runs', table => {
    table.bigInteger('last_failed_at');
  });
  await knex.raw(
    `create index stage_runs_unresolved_idx on stage_runs (pipeline_id, freight_id)
      where last_failed_at is not null and verification = 'Deprecated'`,
  );
  await knex.schema.alterTable('rollback_marks', table => {
    table.text('kind');
    table.bigInteger('requested_at');
  });
  await knex.raw(
    `update rollback_marks set requested_at = (
      select created_at from promotions
      where id = rollback_marks.promotion_id and created_at < rollback_marks.rolled_back_at
    )`,
  );
};

/**
 * @param {import('knex').Knex} knex
 */
exports.down = async function down(knex) {
  await knex.raw('drop index stage_runs_unresolved_idx');
  // On SQLite, the schema builder would recreate the table and delete the rows
  // that reference it.
  await knex.raw('alter table stage_runs drop column last_failed_at');
  await knex.raw('alter table rollback_marks drop column kind');
  await knex.raw('alter table rollback_marks drop column requested_at');
};
