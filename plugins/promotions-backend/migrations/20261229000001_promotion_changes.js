// @ts-check

/**
 * Stores the commits and file diffs that promotions shipped.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  const isPostgres = knex.client.config.client.includes('pg');
  const keyType = isPostgres ? 'text collate "C"' : 'text';

  await knex.schema.createTable('promotion_changes', table => {
    table.comment('The commits and file diffs that a promotion shipped');
    table
      .specificType('promotion_id', keyType)
      .notNullable()
      .references('id')
      .inTable('promotions')
      .onDelete('CASCADE');
    table
      .integer('position')
      .notNullable()
      .comment('Index of the committing step, or -1 for the source commits');
    table.text('changes').notNullable().comment('JSON');
    table.primary(['promotion_id', 'position'], 'promotion_changes_pk');
  });
};

/**
 * @param {import('knex').Knex} knex
 */
exports.down = async function down(knex) {
  await knex.schema.dropTable('promotion_changes');
};
