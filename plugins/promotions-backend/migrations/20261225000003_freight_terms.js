/*
 * Adds the search terms for finding freight across pipelines. The store
 * backfills existing freight in the background.
 */

// @ts-check

/**
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  const isPostgres = knex.client.config.client.includes('pg');
  const key = isPostgres ? 'text collate "C"' : 'text';

  await knex.schema.createTable('freight_terms', table => {
    table.comment('What a search over all pipelines finds freight by');
    table.specificType('pipeline_id', key).notNullable();
    table.specificType('freight_id', key).notNullable();
    table.specificType('term', key).notNullable();
    table.primary(['pipeline_id', 'freight_id', 'term'], 'freight_terms_pk');
    table.index(['term', 'pipeline_id'], 'freight_terms_term_idx');
    table
      .foreign(['pipeline_id', 'freight_id'])
      .references(['pipeline_id', 'id'])
      .inTable('freight')
      .onDelete('CASCADE');
  });
  await knex.schema.alterTable('freight', table => {
    table.boolean('has_terms').notNullable().defaultTo(false);
  });
  await knex.raw(
    'create index freight_without_terms_idx on freight (pipeline_id, id) where not has_terms',
  );
};

/**
 * @param {import('knex').Knex} knex
 */
exports.down = async function down(knex) {
  await knex.raw('drop index freight_without_terms_idx');
  await knex.raw('alter table freight drop column has_terms');
  await knex.schema.dropTable('freight_terms');
};
