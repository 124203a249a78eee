// @ts-check

/**
 * Records the workloads that a condition source sees, and what follows from them.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex.schema.alterTable('conditions', table => {
    table.text('workloads').comment('JSON. Null: the source sees none');
  });
  await knex.schema.alterTable('stage_runs', table => {
    table
      .text('recovery')
      .comment('JSON. Null: its pods are not known to have failed');
  });
  await knex.schema.alterTable('target_states', table => {
    table
      .boolean('first_sighting')
      .comment('True until an external target reports a second version');
  });
};

/**
 * @param {import('knex').Knex} knex
 */
exports.down = async function down(knex) {
  await knex.raw('alter table conditions drop column workloads');
  await knex.raw('alter table stage_runs drop column recovery');
  await knex.raw('alter table target_states drop column first_sighting');
};
