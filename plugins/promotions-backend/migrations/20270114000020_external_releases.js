// @ts-check

/**
 * Records the releases that another tool deploys, and the commits that announce them.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex.schema.alterTable('stays', table => {
    table.text('external').comment('JSON. Null: not in an external stage');
  });
  await knex.schema.alterTable('verifications', table => {
    table.boolean('external').comment('Null: a promotion has deployed it');
  });
  await knex.schema.alterTable('desired_states', table => {
    table
      .text('undeployed')
      .comment('JSON. The commits whose versions have not arrived yet');
  });
};

/**
 * @param {import('knex').Knex} knex
 */
exports.down = async function down(knex) {
  await knex.raw('alter table stays drop column external');
  await knex.raw('alter table verifications drop column external');
  await knex.raw('alter table desired_states drop column undeployed');
};
