// @ts-check

/**
 * Records which promotions are rollbacks, which versions were rolled back, and
 * what a failed promotion or deployment left behind.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  const isPostgres = knex.client.config.client.includes('pg');
  /** @type {(table: import('knex').Knex.CreateTableBuilder, name: string) => import('knex').Knex.ColumnBuilder} */
  const key = (table, name) =>
    table.specificType(name, isPostgres ? 'text collate "C"' : 'text');

  await knex.schema.alterTable('promotions', table => {
    table.text('rollback_details').comment('JSON: what it rolls back, and why');
    table
      .text('desired_state')
      .comment('Whether it changed the stage before it ended without success');
  });
  await knex.raw(
    'create index promotions_interrupted_idx on promotions (pipeline_id, stage, id) where desired_state is not null',
  );
  await knex.schema.alterTable('target_states', table => {
    key(table, 'running_freight_id').comment(
      'Freight that still runs while the reported deployment has not succeeded',
    );
  });
  await knex.schema.alterTable('policies', table => {
    table.integer('rollback_grace_ms').comment('Null: the default');
  });
  await knex.schema.alterTable('verifications', table => {
    table.text('environment').comment('Of the stage when it was verified');
  });
  await knex('verifications').update({
    environment: knex('stage_runs as run')
      .whereRaw(
        'run.pipeline_id = verifications.pipeline_id and run.stage = verifications.stage and run.freight_id = verifications.freight_id',
      )
      .whereIn('run.verification', ['Succeeded', 'Warning'])
      .orderBy('run.id', 'desc')
      .limit(1)
      .select('run.environment'),
  });
  await knex.schema.createTable('rollback_marks', table => {
    table.comment('Freight that a stage was rolled back from');
    key(table, 'pipeline_id')
      .notNullable()
      .references('id')
      .inTable('pipelines')
      .onDelete('CASCADE');
    key(table, 'freight_id').notNullable();
    key(table, 'stage').notNullable();
    table.bigInteger('rolled_back_at').notNullable();
    table.text('rolled_back_by').notNullable();
    key(table, 'promotion_id').notNullable();
    table.text('reason');
    table.text('cause');
    table.primary(['pipeline_id', 'freight_id', 'stage'], 'rollback_marks_pk');
    table
      .foreign(['pipeline_id', 'freight_id'])
      .references(['pipeline_id', 'id'])
      .inTable('freight')
      .onDelete('CASCADE');
  });
  await markEarlierRollbacks(knex);
};

/**
 * Marks the freight that policies have rolled back, unless it has entered the
 * stage again since.
 *
 * @param {import('knex').Knex} knex
 */
async function markEarlierRollbacks(knex) {
  const rollbacks = await knex('promotions')
    .whereNotNull('rollback_of')
    .whereNotNull('started_at')
    .orderBy('id')
    .select('id');
  for (const { id } of rollbacks) {
    const row = await knex('promotions').where({ id }).first();
    const { pipeline_id, stage } = row;
    // `rollback_of` names only the first member of a set.
    const { replaces = [] } = JSON.parse(row.plan);
    const freight = await knex('freight')
      .where({ pipeline_id })
      .whereIn('id', [row.rollback_of, ...replaces])
      .whereNotIn(
        'id',
        knex('stays')
          .where({ pipeline_id, stage })
          .where('since', '>', row.started_at)
          .select('freight_id'),
      )
      .pluck('id');
    for (const freight_id of freight) {
      await knex('rollback_marks')
        .insert({
          pipeline_id,
          freight_id,
          stage,
          rolled_back_at: row.started_at,
          rolled_back_by: row.requested_by,
          promotion_id: id,
          reason: row.reason,
        })
        .onConflict(['pipeline_id', 'freight_id', 'stage'])
        .merge();
    }
  }
}

/**
 * @param {import('knex').Knex} knex
 */
exports.down = async function down(knex) {
  await knex.schema.dropTable('rollback_marks');
  await knex.raw('alter table verifications drop column environment');
  await knex.raw('alter table policies drop column rollback_grace_ms');
  await knex.raw('alter table target_states drop column running_freight_id');
  await knex.raw('drop index promotions_interrupted_idx');
  await knex.raw('alter table promotions drop column desired_state');
  await knex.raw('alter table promotions drop column rollback_details');
};
