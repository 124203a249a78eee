// @ts-check

/**
 * Records that a verification has failed, for the time in which it is rerun.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex.schema.alterTable('stage_runs', table => {
    table.bigInteger('last_failed_at');
  });
};

/**
 * @param {import('knex').Knex} knex
 */
exports.down = async function down(knex) {
  // On SQLite, the schema builder would recreate the table and delete the rows
  // that reference it.
  await knex.raw('alter table stage_runs drop column last_failed_at');
};
