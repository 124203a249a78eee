// @ts-check

/**
 * Stores the result of polling each sender's controller, shared by all
 * replicas.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex.schema.createTable('asked_senders', table => {
    table.comment('Whether the controllers of senders can be asked');
    table.string('sender', 100).primary().comment('Its name');
    table.text('error').comment('Why it cannot be asked; null: it can');
    table.bigInteger('since').notNullable().comment('Since when it is so');
  });
};

/**
 * @param {import('knex').Knex} knex
 */
exports.down = async function down(knex) {
  await knex.schema.dropTable('asked_senders');
};
