// @ts-check

/**
 * Stores the state of pending promotions, and which approvers were notified.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex.schema.alterTable('promotions', table => {
    table.text('request').comment('JSON: what a pending promotion waits for');
  });
  await knex.schema.alterTable('incidents', table => {
    table.text('notified').comment('JSON: the approvers who were notified');
  });
};

/**
 * @param {import('knex').Knex} knex
 */
exports.down = async function down(knex) {
  // On SQLite, the schema builder would recreate the table and delete the rows
  // that reference it.
  await knex.raw('alter table promotions drop column request');
  await knex.raw('alter table incidents drop column notified');
};
