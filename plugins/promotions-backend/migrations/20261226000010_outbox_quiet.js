// @ts-check

/**
 * Lets urgent outbox entries overtake the bulk entries of a large rollout.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex.schema.alterTable('outbox', table => {
    table
      .boolean('is_quiet')
      .notNullable()
      .defaultTo(false)
      .comment('Entries of other pipelines may overtake it');
  });
};

/**
 * @param {import('knex').Knex} knex
 */
exports.down = async function down(knex) {
  await knex.raw('alter table outbox drop column is_quiet');
};
