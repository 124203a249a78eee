// @ts-check

/**
 * Records that a release was rolled back by hand. The rollback mark cannot,
 * because a later release of the version removes it.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex.schema.alterTable('promotions', table => {
    table.text('outside_rollback').comment('The message of the outcome');
  });
};

/**
 * @param {import('knex').Knex} knex
 */
exports.down = async function down(knex) {
  await knex.raw('alter table promotions drop column outside_rollback');
};
