// @ts-check

/**
 * Persists pending reports to forges, so that they survive downtime of the
 * forge or the backend.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  const isPostgres = knex.client.config.client.includes('pg');
  /** @type {(table: import('knex').Knex.CreateTableBuilder, name: string) => import('knex').Knex.ColumnBuilder} */
  const key = (table, name) =>
    table
      .specificType(name, isPostgres ? 'text collate "C"' : 'text')
      .notNullable();
  /** @type {(table: import('knex').Knex.CreateTableBuilder) => void} */
  const ofStage = table => {
    key(table, 'pipeline_id')
      .references('id')
      .inTable('pipelines')
      .onDelete('CASCADE');
    key(table, 'stage');
  };

  await knex.schema.createTable('forge_stages', table => {
    table.comment('Stages whose promotions are reported to forges');
    ofStage(table);
    table.primary(['pipeline_id', 'stage']);
    table
      .bigInteger('due_at')
      .comment('0: it has changed since it was claimed');
    table.bigInteger('held_until').notNullable().defaultTo(0);
    table.integer('fence').notNullable().defaultTo(0);
    table.integer('failures').notNullable().defaultTo(0);
    table.index(['due_at'], 'forge_stages_due_idx');
  });
  await knex.schema.createTable('forge_deployments', table => {
    table.comment('Deployments of forges that may still change');
    ofStage(table);
    key(table, 'key');
    table.primary(['pipeline_id', 'stage', 'key']);
    table
      .bigInteger('revision')
      .notNullable()
      .comment('Of the pipeline, when it started');
    table.text('subject').notNullable();
    table.text('progress').notNullable();
  });
  await knex.raw(
    "create index conditions_open_requests_idx on conditions (pipeline_id) where type = 'PullRequestOpen' and status = 'True'",
  );
};

/**
 * @param {import('knex').Knex} knex
 */
exports.down = async function down(knex) {
  await knex.raw('drop index conditions_open_requests_idx');
  await knex.schema.dropTable('forge_deployments');
  await knex.schema.dropTable('forge_stages');
};
