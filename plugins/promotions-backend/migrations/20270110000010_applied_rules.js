// @ts-check

/**
 * Stores which rules the pipelines were last evaluated with, so that a startup
 * without changes does not evaluate them again.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex.schema.alterTable('change_log_configuration', table => {
    table
      .text('digest')
      .comment(
        'Hash of the build and the configured rules of the last startup',
      );
  });
};

/**
 * @param {import('knex').Knex} knex
 */
exports.down = async function down(knex) {
  await knex.raw('alter table change_log_configuration drop column digest');
};
