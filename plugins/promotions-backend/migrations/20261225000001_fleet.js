/*
 * Adds the projection behind lists of all pipelines. It is rebuilt for every
 * pipeline whose `projected` is behind its revision, which initially is all of
 * them. It has no foreign keys, because they would wait for the engine's locks.
 * See the first migration for storage conventions.
 */

// @ts-check

/**
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  const key = knex.client.config.client.includes('pg')
    ? 'text collate "C"'
    : 'text';

  await knex.schema.alterTable('pipelines', table => {
    table
      .integer('projected')
      .notNullable()
      .defaultTo(0)
      .comment('The revision that fleet_rows has, at least');
  });
  await knex.raw(
    'create index pipelines_unprojected_idx on pipelines (id) where projected < revision',
  );

  await knex.schema.createTable('fleet_rows', table => {
    table.comment('What each pipeline runs where');
    table.specificType('pipeline_id', key).primary();
    table.integer('revision').notNullable();
    table
      .specificType('basis', key)
      .notNullable()
      .index('fleet_rows_basis_idx')
      .comment('Hash of the environments and rules that it was made with');
    for (const order of ['by_name', 'by_owner', 'by_system']) {
      table.specificType(order, key).comment('Null: archived');
      table.index([order, 'pipeline_id'], `fleet_rows_${order}_idx`);
    }
    table.text('names').comment('Names and titles, in lower case');
    table.text('content').comment('JSON; null: archived');
  });

  await knex.schema.createTable('fleet_facets', table => {
    table.comment('What pipelines are found by: owners, tags, states and more');
    for (const name of ['pipeline_id', 'facet', 'value']) {
      table.specificType(name, key).notNullable();
    }
    table.primary(['pipeline_id', 'facet', 'value']);
    table.index(['facet', 'value', 'pipeline_id'], 'fleet_facets_value_idx');
  });
};

/**
 * @param {import('knex').Knex} knex
 */
exports.down = async function down(knex) {
  await knex.schema.dropTable('fleet_facets');
  await knex.schema.dropTable('fleet_rows');
  await knex.raw('drop index pipelines_unprojected_idx');
  await knex.raw('alter table pipelines drop column projected');
};
