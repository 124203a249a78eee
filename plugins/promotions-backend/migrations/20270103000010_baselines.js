// @ts-check

/**
 * Records the version that the first promotion to a stage replaced.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  const isPostgres = knex.client.config.client.includes('pg');
  const key = isPostgres ? 'text collate "C"' : 'text';
  await knex.schema.createTable('baselines', table => {
    table.comment('Freight that a stage had before its first promotion');
    table
      .specificType('pipeline_id', key)
      .notNullable()
      .references('id')
      .inTable('pipelines')
      .onDelete('CASCADE');
    table.specificType('freight_id', key).notNullable();
    table.specificType('stage', key).notNullable();
    table.bigInteger('replaced_at').notNullable();
    table
      .text('destination')
      .notNullable()
      .comment('Hashes of the environment, branches and files of the stage');
    table.primary(['pipeline_id', 'freight_id', 'stage'], 'baselines_pk');
    table
      .foreign(['pipeline_id', 'freight_id'])
      .references(['pipeline_id', 'id'])
      .inTable('freight')
      .onDelete('CASCADE');
  });
};

/**
 * @param {import('knex').Knex} knex
 */
exports.down = async function down(knex) {
  await knex.schema.dropTable('baselines');
};
