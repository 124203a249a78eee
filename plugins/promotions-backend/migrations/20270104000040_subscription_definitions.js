// @ts-check

/**
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex.schema.alterTable('subscriptions', table => {
    table
      .text('definition')
      .comment('JSON that identifies the subscription after it has moved');
  });
};

/**
 * @param {import('knex').Knex} knex
 */
exports.down = async function down(knex) {
  await knex.raw('alter table subscriptions drop column definition');
};
