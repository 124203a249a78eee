// @ts-check

/**
 * Stores what distinguishes freight that shares its version with other freight.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex.schema.alterTable('freight', table => {
    table
      .text('qualifier')
      .comment('Shown after the version, such as: web 7.1.0');
  });
};

/**
 * @param {import('knex').Knex} knex
 */
exports.down = async function down(knex) {
  await knex.raw('alter table freight drop column qualifier');
};
