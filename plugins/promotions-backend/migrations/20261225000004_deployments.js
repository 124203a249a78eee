// @ts-check

/**
 * Records deployments separately, because delivery metrics are queried long
 * after promotions are archived.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  const isPostgres = knex.client.config.client.includes('pg');
  /** @type {(table: import('knex').Knex.CreateTableBuilder, name: string) => import('knex').Knex.ColumnBuilder} */
  const key = (table, name) =>
    table.specificType(name, isPostgres ? 'text collate "C"' : 'text');
  /** @type {(table: import('knex').Knex.CreateTableBuilder) => void} */
  const ofPipeline = table => {
    key(table, 'pipeline_id')
      .notNullable()
      .references('id')
      .inTable('pipelines')
      .onDelete('CASCADE');
  };

  await knex.schema.createTable('deployments', table => {
    table.comment('What promotions brought into stages; all that ever were');
    key(table, 'promotion_id').primary();
    ofPipeline(table);
    key(table, 'stage').notNullable();
    key(table, 'origin').notNullable();
    key(table, 'freight_id').notNullable();
    table.text('version').notNullable();
    table.bigInteger('at').notNullable();
    table.text('kind').notNullable();
    table.bigInteger('committed_at');
    table.bigInteger('live_at');
    table.bigInteger('lead_ms');
    table.text('failure');
    table.bigInteger('restore_ms');
    key(table, 'reached_id').comment('The newest freight that was live before');
    table.boolean('is_final').notNullable().comment('The pipeline ended there');
    table.boolean('is_latest').notNullable();
    table.boolean('is_open').notNullable().comment('It may still change');
    table.index(['at', 'promotion_id'], 'deployments_at_idx');
    table.index(['pipeline_id', 'stage', 'at'], 'deployments_stage_idx');
  });
  await knex.raw(
    'create index deployments_open_idx on deployments (pipeline_id, stage) where is_open',
  );

  await knex.schema.createTable('deployments_to_fill', table => {
    table.comment('Pipelines whose earlier deployments are not recorded yet');
    ofPipeline(table);
    table.primary(['pipeline_id']);
  });
  await knex.raw(
    'insert into deployments_to_fill (pipeline_id) select distinct pipeline_id from stays where promotion_id is not null',
  );
};

/**
 * @param {import('knex').Knex} knex
 */
exports.down = async function down(knex) {
  await knex.schema.dropTable('deployments_to_fill');
  await knex.schema.dropTable('deployments');
};
