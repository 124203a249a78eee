// @ts-check

/**
 * Adds environments that administrators declare through the API, and lets
 * policies and freezes target environments.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex.schema.createTable('environments', table => {
    table.comment('Parts of the outside world that belong to administrators');
    table.string('id', 64).primary().comment('ULID');
    table.string('name', 63).notNullable().unique();
    table.integer('position').notNullable().comment('The strictest last');
    table.text('definition').notNullable().comment('JSON of all else');
  });
  for (const name of ['promotions', 'stage_runs']) {
    await knex.schema.alterTable(name, table => {
      table
        .string('environment', 63)
        .nullable()
        .comment('That of the stage when somebody asked for it');
    });
  }
  for (const name of ['policies', 'freezes']) {
    await knex.schema.alterTable(name, table => {
      table
        .text('environments')
        .nullable()
        .comment('JSON list of names; null: any or none');
    });
  }
};

/**
 * @param {import('knex').Knex} knex
 */
exports.down = async function down(knex) {
  await knex.schema.dropTable('environments');
  // On SQLite, the schema builder would recreate the table and delete the rows
  // that reference it.
  for (const name of ['promotions', 'stage_runs']) {
    await knex.raw('alter table ?? drop column environment', [name]);
  }
  for (const name of ['policies', 'freezes']) {
    await knex.raw('alter table ?? drop column environments', [name]);
  }
};
