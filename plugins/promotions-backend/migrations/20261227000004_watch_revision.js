// @ts-check

/**
 * Lets replicas cache the versions that conditions are about.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex.schema.alterTable('pipelines', table => {
    table
      .integer('versions_revision')
      .notNullable()
      .defaultTo(0)
      .comment('Incremented when the versions in stages or on targets change');
  });
};

/**
 * @param {import('knex').Knex} knex
 */
exports.down = async function down(knex) {
  await knex.raw('alter table pipelines drop column versions_revision');
};
