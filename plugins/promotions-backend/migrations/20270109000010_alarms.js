// @ts-check

/**
 * Stores who was notified of which problem, and lets archived pipelines wake up
 * to end their work.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex.schema.createTable('alarms', table => {
    table.comment('Notifications of problems that have not ended');
    table.text('pipeline_id').notNullable();
    table.text('audience').notNullable();
    table.text('scope').notNullable();
    table.text('stage').notNullable();
    table.text('ends_with').notNullable();
    table.bigInteger('raised_at').notNullable();
    table.text('notification').notNullable().comment('JSON');
    table.primary(['pipeline_id', 'audience', 'scope'], 'alarms_pk');
  });
  await knex.schema.alterTable('outages', table => {
    table.text('pipeline_id').comment('The pipeline of its alarm');
  });
  await knex.raw('drop index pipelines_wake_idx');
  await knex.raw(
    'create index pipelines_wake_idx on pipelines (wake_at) where wake_at is not null',
  );
  // Earlier rejections count as notified. A pass deletes the rows that match none.
  await knex.raw(
    `insert into incidents (pipeline_id, stage, kind, freight, started_at)
     select pipeline_id, stage, 'runsRejected/' || freight_id, '[]', since from stays
     where is_current and pipeline_id in (select pipeline_id from rejections)
     on conflict do nothing`,
  );
};

/**
 * @param {import('knex').Knex} knex
 */
exports.down = async function down(knex) {
  await knex.raw('drop index pipelines_wake_idx');
  await knex.raw(
    'create index pipelines_wake_idx on pipelines (wake_at) where wake_at is not null and archived_at is null',
  );
  await knex.raw('alter table outages drop column pipeline_id');
  await knex.schema.dropTable('alarms');
};
