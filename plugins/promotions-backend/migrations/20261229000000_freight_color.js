// @ts-check

/**
 * Stores the color of freight, so that it is the same on every page.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex.schema.alterTable('freight', table => {
    table
      .integer('color_index')
      .comment('Index into the palette; null: derived from the ID');
  });
};

/**
 * @param {import('knex').Knex} knex
 */
exports.down = async function down(knex) {
  await knex.raw('alter table freight drop column color_index');
};
