// @ts-check

/**
 * Records the invited approvers whom the permission policy denies.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex.schema.alterTable('incidents', table => {
    table.text('denied').comment('See Incident.denied');
  });
};

/**
 * @param {import('knex').Knex} knex
 */
exports.down = async function down(knex) {
  await knex.raw('alter table incidents drop column denied');
};
