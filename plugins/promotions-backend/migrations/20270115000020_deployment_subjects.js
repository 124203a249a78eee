// @ts-check

/**
 * Records what each deployment has changed, so that metrics can recognize one
 * release in several pipelines.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  const key = knex.client.config.client.includes('pg')
    ? 'text collate "C"'
    : 'text';
  await knex.schema.createTable('deployment_subjects', table => {
    table
      .specificType('promotion_id', key)
      .notNullable()
      .references('promotion_id')
      .inTable('deployments')
      .onDelete('CASCADE');
    table
      .specificType('subject', key)
      .notNullable()
      .comment('Hash of a cluster object, an image and its tag');
    table.specificType('pipeline_id', key).notNullable();
    table.primary(['promotion_id', 'subject']);
    table.index(['subject', 'pipeline_id'], 'deployment_subjects_by_subject');
  });
};

/**
 * @param {import('knex').Knex} knex
 */
exports.down = async function down(knex) {
  await knex.schema.dropTable('deployment_subjects');
};
