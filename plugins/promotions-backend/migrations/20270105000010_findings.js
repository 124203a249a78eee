// @ts-check

const COLUMNS = [
  ['conditions', 'diagnosis'],
  ['conditions', 'healthy_until'],
  ['conditions', 'down_since'],
  ['desired_states', 'outage'],
];

const EARLIER_INCIDENTS = [
  'unhealthy',
  'drifted',
  'releaseUnhealthy',
  'releaseStalled',
];

/**
 * Stores the facts behind findings. Each pipeline gets the incident `upgrade`,
 * so that findings from before it are shown without notifying anybody.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex.schema.alterTable('conditions', table => {
    table.text('diagnosis').comment('JSON: why the status is not True');
    table.bigInteger('healthy_until');
    table.bigInteger('down_since');
  });
  await knex.schema.alterTable('desired_states', table => {
    table.text('outage').comment('JSON: the git host that cannot be read');
  });
  await knex.raw(`
    update conditions
    set down_since = case
      when status = 'False' or reason in ('Progressing', 'ProbeFailed')
      then last_transition_at
    end, healthy_until = (
      select max(at) from condition_transitions as earlier
      where earlier.pipeline_id = conditions.pipeline_id
        and earlier.stage = conditions.stage
        and earlier.target = conditions.target
        and earlier.type = conditions.type
        and earlier.old_status = 'True'
    )
    where status <> 'True' and source <> 'promotions'
      and type <> 'PullRequestOpen'
  `);
  await knex.raw(
    `insert into incidents (pipeline_id, stage, kind, freight, started_at)
    select id, '', 'upgrade', '[]', ${Date.now()} from pipelines`,
  );
};

/**
 * @param {import('knex').Knex} knex
 */
exports.down = async function down(knex) {
  await knex('incidents').whereNotIn('kind', EARLIER_INCIDENTS).delete();
  for (const [name, column] of COLUMNS) {
    await knex.raw('alter table ?? drop column ??', [name, column]);
  }
};
