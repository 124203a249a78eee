// @ts-check

/**
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  const isPostgres = knex.client.config.client.includes('pg');
  /** @type {(table: import('knex').Knex.TableBuilder, name: string) => import('knex').Knex.ColumnBuilder} */
  const key = (table, name) =>
    table.specificType(name, isPostgres ? 'text collate "C"' : 'text');

  await knex.schema.createTable('trains', table => {
    table.comment('Promotions of several pipelines that go out in waves');
    key(table, 'id').primary().comment('ULID');
    table.integer('revision').notNullable();
    key(table, 'system');
    key(table, 'undo_of');
    key(table, 'idempotency_key');
    table.boolean('is_open').notNullable();
    table.text('definition').notNullable().comment('JSON; see StoredTrain');
    table
      .integer('wakeups')
      .notNullable()
      .comment('Counts the changes to the train and its members');
    table
      .integer('handled')
      .notNullable()
      .defaultTo(0)
      .comment('The last of the wakeups that the coordinator has handled');
    table.unique(['idempotency_key'], { indexName: 'trains_idempotency_uniq' });
    table.index(['undo_of'], 'trains_undo_idx');
    table.index(['system', 'id'], 'trains_system_idx');
  });
  await knex.raw(
    'create index trains_due_idx on trains (id) where wakeups > handled',
  );

  await knex.schema.createTable('train_members', table => {
    table.comment('Stages that are in an open train; see TrainMembership');
    key(table, 'pipeline_id')
      .notNullable()
      .references('id')
      .inTable('pipelines')
      .onDelete('CASCADE');
    key(table, 'stage').notNullable();
    key(table, 'train_id').notNullable();
    table.text('title').notNullable();
    table.text('freight').notNullable();
    table.boolean('has_turn').notNullable();
    table.boolean('is_undo');
    table.text('expects');
    table.primary(['pipeline_id', 'stage']);
    table.index(['train_id'], 'train_members_train_idx');
  });

  await knex.schema.alterTable('promotions', table => {
    key(table, 'train_id');
    table.text('train_title');
  });
  await knex.raw(
    'create index promotions_train_idx on promotions (train_id) where train_id is not null',
  );
};

/**
 * @param {import('knex').Knex} knex
 */
exports.down = async function down(knex) {
  await knex.raw('drop index promotions_train_idx');
  await knex.raw('alter table promotions drop column train_id');
  await knex.raw('alter table promotions drop column train_title');
  await knex.schema.dropTable('train_members');
  await knex.schema.dropTable('trains');
};
