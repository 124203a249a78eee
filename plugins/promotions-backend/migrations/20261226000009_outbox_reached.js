// @ts-check

/**
 * Lets a retried notification skip the audiences that already received it.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex.schema.alterTable('outbox', table => {
    table
      .text('reached')
      .nullable()
      .comment('JSON: the audiences that have it');
  });
};

/**
 * @param {import('knex').Knex} knex
 */
exports.down = async function down(knex) {
  await knex.raw('alter table outbox drop column reached');
};
