// @ts-check

/**
 * Stores when a promotion landed and what was failing then, how a version left
 * a stage, and since when an applied revision is unhealthy.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex.schema.alterTable('promotions', table => {
    table.text('landing').comment('JSON: when it changed the stage');
  });
  await knex.schema.alterTable('verifications', table => {
    table.text('left_with').comment('JSON: what was failing when it left');
  });
  await knex.schema.alterTable('target_states', table => {
    table.bigInteger('unhealthy_since');
    table.text('diagnosis').comment('JSON: details from the deployment tool');
  });
};

/**
 * @param {import('knex').Knex} knex
 */
exports.down = async function down(knex) {
  await knex.raw('alter table promotions drop column landing');
  await knex.raw('alter table verifications drop column left_with');
  await knex.raw('alter table target_states drop column unhealthy_since');
  await knex.raw('alter table target_states drop column diagnosis');
};
