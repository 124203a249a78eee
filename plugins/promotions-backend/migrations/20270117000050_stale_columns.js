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
  ...['promotion_steps', 'task_steps'].flatMap(table => [
    [table, 'waiting_for', 'finished_at is not null'],
    [table, 'waiting_since', 'finished_at is not null'],
  ]),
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
  await addRevisionsOfTasks(knex);
  await addRevisionsOfArchive(knex);
};

/**
 * The first release recorded a push only in the step's output.
 *
 * @param {import('knex').Knex} knex
 */
async function addRevisionsOfTasks(knex) {
  const pushed = knex.client.config.client.includes('pg')
    ? `json_build_array(json_build_object(
        'revision', output::json ->> 'commit', 'branch', output::json ->> 'branch'
      ))::text`
    : `json_array(json_object(
        'revision', json_extract(output, '$.commit'), 'branch', json_extract(output, '$.branch')
      ))`;
  await knex.raw(
    `update task_steps set left_outside = ${pushed}
      where uses = 'git-push' and left_outside is null and output like '%"pushed":true%'`,
  );
}

/**
 * The same for archived promotions and runs, whose steps are JSON.
 *
 * @param {import('knex').Knex} knex
 */
async function addRevisionsOfArchive(knex) {
  const keys = await knex('archive')
    .where('record', 'like', '%"pushed":true%')
    .whereNot('record', 'like', '%"left":%')
    .select('pipeline_id', 'kind', 'id');
  for (const key of keys) {
    const { record } = await knex('archive').where(key).first('record');
    const repaired = JSON.parse(record, (_name, step) =>
      step?.uses === 'git-push' && step.output?.pushed
        ? {
            ...step,
            left: [
              { revision: step.output.commit, branch: step.output.branch },
            ],
          }
        : step,
    );
    await knex('archive')
      .where(key)
      .update({ record: JSON.stringify(repaired) });
  }
}

/** The cleared values had no meaning, so there is nothing to restore. */
exports.down = async function down() {};
