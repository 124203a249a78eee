// @ts-check

/**
 * Stores the changes that reach a target, and since when a failure has lasted
 * through the retries of a deployment tool.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  const isPostgres = knex.client.config.client.includes('pg');
  /** @type {(table: import('knex').Knex.CreateTableBuilder, name: string) => import('knex').Knex.ColumnBuilder} */
  const key = (table, name) =>
    table.specificType(name, isPostgres ? 'text collate "C"' : 'text');

  await knex.schema.createTable('change_readings', table => {
    table.comment('The commits behind the changes of each failing stage');
    key(table, 'pipeline_id')
      .notNullable()
      .references('id')
      .inTable('pipelines')
      .onDelete('CASCADE');
    key(table, 'stage').notNullable();
    table.bigInteger('read_at').notNullable();
    table.text('details').notNullable().comment('JSON: by key of the change');
    table.text('error').comment('Why git could not be read');
    table.primary(['pipeline_id', 'stage'], 'change_readings_pk');
  });
  await knex.schema.alterTable('target_states', table => {
    table.text('changes').comment('JSON: the last changes that it reported');
    table.bigInteger('failed_since').comment('First failure to apply');
  });
  await knex.schema.alterTable('conditions', table => {
    table.bigInteger('unhealthy_since');
  });
};

/**
 * @param {import('knex').Knex} knex
 */
exports.down = async function down(knex) {
  await knex.raw('alter table conditions drop column unhealthy_since');
  await knex.raw('alter table target_states drop column failed_since');
  await knex.raw('alter table target_states drop column changes');
  await knex.schema.dropTable('change_readings');
};
