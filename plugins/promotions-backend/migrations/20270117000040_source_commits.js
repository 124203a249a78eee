// @ts-check

/**
 * Stores the commits that a promotion of the head renders.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex.schema.alterTable('promotions', table => {
    table.text('source_commits').comment('See Promotion.sourceCommits');
  });
};

/**
 * @param {import('knex').Knex} knex
 */
exports.down = async function down(knex) {
  await knex.raw('alter table promotions drop column source_commits');
};
