// @ts-check

/**
 * In a rolling update, a replica of an earlier release updated rows without clearing
 * the columns that it did not know. Each entry names the rows in which a column
 * no longer applies.
 */
const STALE = [
  ['promotions', 'request', "phase <> 'Pending'"],
  ['conditions', 'healthy_until', "status = 'True'"],
  ['conditions', 'down_since', "status = 'True'"],
  [
    'conditions',
    'unhealthy_since',
    "status = 'True' or unhealthy_since < down_since",
  ],
  ['target_states', 'unhealthy_since', "phase <> 'Failed'"],
  ['target_states', 'failed_since', "phase = 'Succeeded'"],
  [
    'target_states',
    'expected_freight_id',
    "phase = 'Succeeded' and freight_id = expected_freight_id",
  ],
  ['desired_states', 'outage', 'error is null'],
  ['subscriptions', 'failing_since', 'error is null'],
  ['subscriptions', 'outage', 'error is null'],
  [
    'pipelines',
    'pass_failing_since',
    'wake_at is null or wake_at > pass_failing_since',
  ],
];

/**
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  for (const [table, column, condition] of STALE) {
    await knex(table)
      .whereNotNull(column)
      .whereRaw(`(${condition})`)
      .update({ [column]: null });
  }
  // The first release recorded a task's push only in the step's output.
  const pushes = await knex('task_steps')
    .where({ uses: 'git-push', state: 'Succeeded' })
    .whereNull('left_outside')
    .whereNotNull('output')
    .distinct()
    .pluck('output');
  for (const output of pushes) {
    const { pushed, commit: revision, branch } = JSON.parse(output);
    if (pushed) {
      await knex('task_steps')
        .where({ uses: 'git-push', output })
        .whereNull('left_outside')
        .update({ left_outside: JSON.stringify([{ revision, branch }]) });
    }
  }
};

/** The cleared values had no meaning, so there is nothing to restore. */
exports.down = async function down() {};
