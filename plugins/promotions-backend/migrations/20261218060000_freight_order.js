/*
 * Adds the sort key of freight, the time that verified freight left a stage,
 * and the status message of a subscription. See the first migration for storage
 * conventions.
 */

// @ts-check

/**
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  const isPostgres = knex.client.config.client.includes('pg');

  await knex.schema.alterTable('freight', table => {
    table
      .specificType('sort_key', isPostgres ? 'text collate "C"' : 'text')
      .notNullable()
      .defaultTo('')
      .comment(
        'Greater for newer freight; empty: not placed yet, see the store',
      );
    table
      .bigInteger('made_at')
      .comment('Where neither its artifacts nor created_at say so');
  });
  await knex.raw('drop index freight_created_idx');
  await knex.raw('drop index freight_origin_idx');
  await knex.raw(
    'create index freight_sort_idx on freight (pipeline_id, sort_key, id)',
  );
  await knex.raw(
    'create index freight_origin_sort_idx on freight (pipeline_id, origin, sort_key, id)',
  );
  await knex.raw(
    "create index freight_unplaced_idx on freight (pipeline_id) where sort_key = ''",
  );

  await knex.schema.alterTable('verifications', table => {
    table.bigInteger('left_at').comment('When the latest stay ended');
  });
  await knex('verifications').update({
    left_at: knex('stays')
      .whereRaw(
        'stays.pipeline_id = verifications.pipeline_id and stays.freight_id = verifications.freight_id and stays.stage = verifications.stage',
      )
      .max('left_at'),
  });

  await knex.schema.alterTable('subscriptions', table => {
    table.text('message').comment('Why nothing counts of what is there');
  });
};

/**
 * @param {import('knex').Knex} knex
 */
exports.down = async function down(knex) {
  await knex.raw('alter table subscriptions drop column message');
  await knex.raw('alter table verifications drop column left_at');
  await knex.raw('drop index freight_unplaced_idx');
  await knex.raw('drop index freight_origin_sort_idx');
  await knex.raw('drop index freight_sort_idx');
  await knex.schema.alterTable('freight', table => {
    table.index(['pipeline_id', 'created_at', 'id'], 'freight_created_idx');
    table.index(
      ['pipeline_id', 'origin', 'created_at', 'id'],
      'freight_origin_idx',
    );
  });
  await knex.raw('alter table freight drop column made_at');
  await knex.raw('alter table freight drop column sort_key');
};
