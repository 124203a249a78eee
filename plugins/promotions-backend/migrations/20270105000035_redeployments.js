// @ts-check

/**
 * Records the effect of promoting a version that is already current.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex.schema.alterTable('stage_runs', table => {
    table
      .text('redeployment')
      .comment('JSON: the later promotion that restarted the run');
  });
  await knex.schema.alterTable('promotions', table => {
    table.boolean('unchanged');
  });
};

/**
 * @param {import('knex').Knex} knex
 */
exports.down = async function down(knex) {
  // On SQLite, the schema builder would recreate the table and delete the rows
  // that reference it.
  await knex.raw('alter table stage_runs drop column redeployment');
  await knex.raw('alter table promotions drop column unchanged');
};
