// @ts-check

/**
 * Stores since when the passes of a pipeline have been failing, and when to retry.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex.schema.alterTable('pipelines', table => {
    table
      .bigInteger('pass_failing_since')
      .comment('First failure of the pass. Outdated if wake_at is later');
    table.bigInteger('pass_retry_at').comment('When to retry the failing pass');
  });
};

/**
 * @param {import('knex').Knex} knex
 */
exports.down = async function down(knex) {
  await knex.raw('alter table pipelines drop column pass_failing_since');
  await knex.raw('alter table pipelines drop column pass_retry_at');
};
