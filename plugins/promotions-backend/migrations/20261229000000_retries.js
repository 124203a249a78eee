// @ts-check

const STEP_TABLES = ['promotion_steps', 'task_steps'];

/**
 * Links a retry to the promotion that it retries.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex.schema.alterTable('promotions', table => {
    table.text('retry_of').comment('Id of the promotion that it retries');
    table.text('retry_start').comment('JSON: see RetryStart');
  });
  await knex.raw(
    'create unique index promotions_retry_idx on promotions (retry_of) where retry_of is not null',
  );
  for (const name of STEP_TABLES) {
    await knex.schema.alterTable(name, table => {
      table
        .text('reused_from')
        .comment('In a retry, the id of the promotion that ran the step');
    });
  }
};

/**
 * @param {import('knex').Knex} knex
 */
exports.down = async function down(knex) {
  for (const name of STEP_TABLES) {
    await knex.raw('alter table ?? drop column reused_from', [name]);
  }
  await knex.raw('drop index promotions_retry_idx');
  await knex.raw('alter table promotions drop column retry_start');
  await knex.raw('alter table promotions drop column retry_of');
};
