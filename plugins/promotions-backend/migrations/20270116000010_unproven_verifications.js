// @ts-check

/**
 * Marks the verifications of versions that have not run yet, and lets a policy
 * promote such versions. Existing verifications count as proven.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex.schema.alterTable('verifications', table => {
    table.boolean('unproven').comment('Null: proven');
  });
  await knex.schema.alterTable('policies', table => {
    table.boolean('allow_idle_upstream').comment('Null: not set');
  });
};

/**
 * @param {import('knex').Knex} knex
 */
exports.down = async function down(knex) {
  await knex.raw('alter table verifications drop column unproven');
  await knex.raw('alter table policies drop column allow_idle_upstream');
};
