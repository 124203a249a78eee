// @ts-check

/**
 * Records which tasks may write to the places of their environment.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  const isPostgres = knex.client.config.client.includes('pg');
  /** @type {(table: import('knex').Knex.CreateTableBuilder, name: string) => import('knex').Knex.ColumnBuilder} */
  const key = (table, name) =>
    table.specificType(name, isPostgres ? 'text collate "C"' : 'text');

  await knex.schema.alterTable('tasks', table => {
    table
      .text('read_only')
      .comment('Why it may not write to the places of its environment');
  });
  await knex.schema.createTable('task_authorizations', table => {
    table.comment('The tasks that last passed the decision of a stage');
    key(table, 'pipeline_id')
      .notNullable()
      .references('id')
      .inTable('pipelines')
      .onDelete('CASCADE');
    key(table, 'stage').notNullable();
    key(table, 'origin').notNullable();
    table.text('environment').comment('Null until bound at startup');
    key(table, 'authorized_freight_id');
    table.text('definition').notNullable().comment('JSON');
    table.text('inputs').comment('JSON: digests of the values that they read');
    table.primary(['pipeline_id', 'stage', 'origin'], 'task_authorizations_pk');
  });
  await authorizeDeclaredTasks(knex);
};

/**
 * Tasks that could write before the upgrade still can, until they are edited.
 *
 * @param {import('knex').Knex} knex
 */
async function authorizeDeclaredTasks(knex) {
  const rows = await knex('pipelines').whereNotNull('document').select('id');
  for (const { id } of rows) {
    const { document } = await knex('pipelines')
      .where({ id })
      .first('document');
    for (const stage of JSON.parse(document).stages ?? []) {
      if (!stage.verification?.tasks?.length && !stage.promotionTasks?.length) {
        continue;
      }
      const definition = JSON.stringify({
        ...stage,
        promotion: { ...stage.promotion, steps: [] },
      });
      for (const { origin } of stage.freight) {
        await knex('task_authorizations')
          .insert({ pipeline_id: id, stage: stage.name, origin, definition })
          .onConflict(['pipeline_id', 'stage', 'origin'])
          .ignore();
      }
    }
  }
}

/**
 * @param {import('knex').Knex} knex
 */
exports.down = async function down(knex) {
  await knex.schema.dropTable('task_authorizations');
  await knex.raw('alter table tasks drop column read_only');
};
