// @ts-check

/**
 * Stores the versions that stages adopted after a restore of the database.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex.schema.alterTable('stays', table => {
    table
      .text('adopted_from')
      .comment('JSON: the commits that wrote the version, if it was adopted');
  });
  await knex.schema.alterTable('baselines', table => {
    table
      .boolean('adopted')
      .comment('Whether the stage adopted the version after a restore');
  });
};

/**
 * @param {import('knex').Knex} knex
 */
exports.down = async function down(knex) {
  await knex.raw('alter table stays drop column adopted_from');
  await knex.raw('alter table baselines drop column adopted');
};
