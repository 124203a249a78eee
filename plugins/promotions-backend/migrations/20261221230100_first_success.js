// @ts-check

/**
 * Records the first success of a run, so that re-verifying a version does not
 * repeat the "promoted" notification.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex.schema.alterTable('stage_runs', table => {
    table
      .bigInteger('first_succeeded_at')
      .nullable()
      .comment('Where it has been run again since');
  });
};

/**
 * @param {import('knex').Knex} knex
 */
exports.down = async function down(knex) {
  // On SQLite, the schema builder would recreate the table and delete the rows
  // that reference it.
  await knex.raw('alter table stage_runs drop column first_succeeded_at');
};
