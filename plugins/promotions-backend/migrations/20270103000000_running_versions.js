// @ts-check

/**
 * Records what a target's images say about its version, and rollbacks that were
 * only attempted.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex.schema.alterTable('target_states', table => {
    table.text('expected_freight_id');
    table.text('image_match').comment('Null: the target lists no images');
  });
  await knex.schema.alterTable('rollback_marks', table => {
    table.boolean('ineffective');
  });
};

/**
 * @param {import('knex').Knex} knex
 */
exports.down = async function down(knex) {
  await knex.raw('alter table rollback_marks drop column ineffective');
  await knex.raw('alter table target_states drop column image_match');
  await knex.raw('alter table target_states drop column expected_freight_id');
};
