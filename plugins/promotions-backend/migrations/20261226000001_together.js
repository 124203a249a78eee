// @ts-check

/**
 * Freight that is promoted together counts as one deployment.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex.schema.alterTable('deployments', table => {
    table
      .text('part_of')
      .nullable()
      .comment('Of further members of a set: the deployment that is counted');
  });
};

/**
 * @param {import('knex').Knex} knex
 */
exports.down = async function down(knex) {
  await knex('deployments').whereNotNull('part_of').delete();
  // On SQLite, the schema builder would recreate the table.
  await knex.raw('alter table deployments drop column part_of');
};
