// @ts-check

/**
 * Stores what the document of each generated pipeline was made from.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex.schema.createTable('generated_documents', table => {
    table.string('entity_ref').primary();
    table
      .string('inputs', 64)
      .notNullable()
      .comment('Hash of the entity and of the result');
    table
      .text('result')
      .notNullable()
      .comment("JSON. The generator's state, and the unmatched objects");
  });
};

/**
 * @param {import('knex').Knex} knex
 */
exports.down = async function down(knex) {
  await knex.schema.dropTable('generated_documents');
};
