// @ts-check

/**
 * Records the artifacts of a version that their source does not have.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex.schema.alterTable('freight', table => {
    table.text('missing').comment('JSON. Null: none is known to be missing');
  });
};

/**
 * @param {import('knex').Knex} knex
 */
exports.down = async function down(knex) {
  await knex.raw('alter table freight drop column missing');
};
