// @ts-check

/**
 * Lets a policy choose the kinds of failure that start an automatic rollback.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex.schema.alterTable('policies', table => {
    table.text('rollback_on').comment('JSON list. Null: all kinds of failure');
  });
};

/**
 * @param {import('knex').Knex} knex
 */
exports.down = async function down(knex) {
  await knex.raw('alter table policies drop column rollback_on');
};
