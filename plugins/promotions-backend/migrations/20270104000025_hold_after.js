// @ts-check

/**
 * Stores what a hold followed. `cause` cannot, because older replicas return it
 * to clients that know only one value.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex.schema.alterTable('holds', table => {
    table.text('held_after').comment('See Hold.after');
  });
};

/**
 * @param {import('knex').Knex} knex
 */
exports.down = async function down(knex) {
  await knex.raw('alter table holds drop column held_after');
};
