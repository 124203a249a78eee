// @ts-check

/**
 * Stores deployment reports until they are resolved. Replicas of 1.1.0 read
 * only `event`, so they see a report once it is resolved.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex.schema.alterTable('deployment_events', table => {
    table.text('report').comment('JSON: the report, until it is resolved');
    table
      .bigInteger('retry_at')
      .comment('Set if the report could not be resolved in time');
  });
  await knex.raw(
    'create index deployment_events_unresolved_idx on deployment_events (pipeline_id) where report is not null',
  );
};

/**
 * @param {import('knex').Knex} knex
 */
exports.down = async function down(knex) {
  await knex.raw('drop index deployment_events_unresolved_idx');
  await knex.raw('alter table deployment_events drop column report');
  await knex.raw('alter table deployment_events drop column retry_at');
};
