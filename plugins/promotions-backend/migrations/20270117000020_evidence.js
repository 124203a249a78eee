// @ts-check

/**
 * Records why a verification is unproven, lets a policy promote from unwatched
 * stages, and lets a promotion render the head of its source.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex.schema.alterTable('verifications', table => {
    table.string('evidence_gap').comment('Null: idle, if it is unproven');
  });
  await knex.schema.alterTable('policies', table => {
    table.boolean('allow_unwatched_upstream').comment('Null: not set');
  });
  await knex.schema.alterTable('promotions', table => {
    table.boolean('source_head').comment('See Promotion.sourceHead');
  });
};

/**
 * @param {import('knex').Knex} knex
 */
exports.down = async function down(knex) {
  await knex.raw('alter table verifications drop column evidence_gap');
  await knex.raw('alter table policies drop column allow_unwatched_upstream');
  await knex.raw('alter table promotions drop column source_head');
};
