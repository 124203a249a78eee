// @ts-check

/** Partial indexes, so that the search for outages reads only failing rows. */
const INDEXED = [
  ['conditions', 'diagnosis'],
  ['desired_states', 'outage'],
  ['subscriptions', 'outage'],
];

/**
 * Stores since when and why an origin fails, and which outages were notified.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex.schema.alterTable('subscriptions', table => {
    table.bigInteger('failing_since');
    table.text('outage').comment('The host that cannot be read');
  });
  await knex.raw(
    'update subscriptions set failing_since = checked_at where error is not null',
  );
  await knex.schema.createTable('outages', table => {
    table.comment('The shared systems that cannot be read now');
    table.text('name').notNullable().primary();
    table.bigInteger('seen_at').notNullable().comment('When it was first seen');
    table.bigInteger('notified_at');
  });
  for (const [name, column] of INDEXED) {
    await knex.raw(
      `create index ${name}_${column}_idx on ${name} (pipeline_id) where ${column} is not null`,
    );
  }
};

/**
 * @param {import('knex').Knex} knex
 */
exports.down = async function down(knex) {
  for (const [name, column] of INDEXED) {
    await knex.raw(`drop index ${name}_${column}_idx`);
  }
  await knex.schema.dropTable('outages');
  await knex.raw('alter table subscriptions drop column outage');
  await knex.raw('alter table subscriptions drop column failing_since');
};
