// @ts-check

/**
 * Adds pipeline templates: their versions, their rollouts, and the version that
 * each entity uses.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex.schema.createTable('template_versions', table => {
    table.comment('Versions of templates that were published through the API');
    table.string('name', 63).notNullable();
    table.integer('version').notNullable();
    table.text('document').notNullable().comment('YAML');
    table.text('published_by').notNullable();
    table.bigInteger('published_at').notNullable();
    table.primary(['name', 'version']);
  });
  await knex.schema.createTable('template_rollouts', table => {
    table.comment('Who is to get which version of a template');
    table.string('name', 63).primary();
    table.text('rollout').nullable().comment('JSON; null: never set');
    table.text('previous').nullable().comment('JSON');
    table.text('changed_by').nullable();
    table.bigInteger('changed_at').nullable();
    table
      .string('finished', 64)
      .nullable()
      .comment('The last wave that reached everybody');
  });
  await knex.schema.createTable('template_uses', table => {
    table.comment('Entities whose pipeline comes from a template');
    table.text('entity_ref').primary();
    table.string('pipeline_id', 64).notNullable();
    table.text('template').notNullable().comment('The one that it is to use');
    table.text('in_force').nullable().comment('The last good name@version');
    table.boolean('is_broken').notNullable();
    table
      .string('inputs', 64)
      .notNullable()
      .comment('Hash of all that the pipeline was made of');
    table.string('wave', 64).notNullable().comment('The last that reached it');
  });
};

/**
 * @param {import('knex').Knex} knex
 */
exports.down = async function down(knex) {
  await knex.schema.dropTable('template_uses');
  await knex.schema.dropTable('template_rollouts');
  await knex.schema.dropTable('template_versions');
};
