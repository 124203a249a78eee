// @ts-check

/**
 * Adds a display title to freezes.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex.schema.alterTable('freezes', table => {
    table.text('title').nullable().comment('null: the name is displayed');
  });
};

/**
 * @param {import('knex').Knex} knex
 */
exports.down = async function down(knex) {
  await knex.raw('alter table freezes drop column title');
};
