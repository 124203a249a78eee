// @ts-check

const STEP_TABLES = ['promotion_steps', 'task_steps'];
const COLUMNS = [
  'waiting_for',
  'waiting_since',
  'resumed_at',
  'window_wait_ms',
];

/**
 * Stores the expected waits of a step.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  for (const name of STEP_TABLES) {
    await knex.schema.alterTable(name, table => {
      table.text('waiting_for').comment('See StepRecord.waitingFor');
      table.bigInteger('waiting_since').comment('See StepRecord.waitingSince');
      table.bigInteger('resumed_at').comment('See StepRecord.resumedAt');
      table.bigInteger('window_wait_ms').comment('See StepRecord.windowWaitMs');
    });
  }
};

/**
 * @param {import('knex').Knex} knex
 */
exports.down = async function down(knex) {
  for (const name of STEP_TABLES) {
    for (const column of COLUMNS) {
      await knex.raw('alter table ?? drop column ??', [name, column]);
    }
  }
};
