// @ts-check

/**
 * Binds approvals and overrides to plans, and pins the inputs of running work.
 * The backend binds existing rows when it starts, because computing a plan
 * needs its code.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  const isPostgres = knex.client.config.client.includes('pg');
  /** @type {(table: import('knex').Knex.CreateTableBuilder, name: string) => import('knex').Knex.ColumnBuilder} */
  const key = (table, name) =>
    table.specificType(name, isPostgres ? 'text collate "C"' : 'text');

  for (const name of ['approvals', 'overrides']) {
    await knex.schema.alterTable(name, table => {
      key(table, 'plan').comment('<definition digest>.<inputs digest>');
    });
  }
  await knex.schema.alterTable('approvals', table => {
    table.text('environment').comment('Of a rejection at a mandatory gate');
  });
  await knex.schema.alterTable('promotions', table => {
    table.text('plan_digest');
  });

  await knex.schema.createTable('plan_parts', table => {
    table.comment('The halves of plans that approvals and overrides refer to');
    key(table, 'pipeline_id')
      .notNullable()
      .references('id')
      .inTable('pipelines')
      .onDelete('CASCADE');
    key(table, 'digest').notNullable();
    table.text('content').notNullable().comment('JSON');
    table.primary(['pipeline_id', 'digest'], 'plan_parts_pk');
  });

  await knex.schema.createTable('pinned_inputs', table => {
    table.comment('The entity and freight as they were when work started');
    key(table, 'work_id').primary().comment('Id of the promotion or task');
    for (const kind of ['promotion', 'task']) {
      key(table, `${kind}_id`)
        .references('id')
        .inTable(`${kind}s`)
        .onDelete('CASCADE');
      table.index([`${kind}_id`], `pinned_inputs_${kind}_idx`);
    }
    table.text('inputs').notNullable().comment('JSON');
  });
};

/**
 * @param {import('knex').Knex} knex
 */
exports.down = async function down(knex) {
  await knex.schema.dropTable('pinned_inputs');
  await knex.schema.dropTable('plan_parts');
  await knex.raw('alter table promotions drop column plan_digest');
  await knex.raw('alter table overrides drop column plan');
  await knex.raw('alter table approvals drop column environment');
  await knex.raw('alter table approvals drop column plan');
};
