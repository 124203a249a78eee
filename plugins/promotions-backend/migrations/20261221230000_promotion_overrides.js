// @ts-check

/**
 * Scopes an override to the promotion that it was created with.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex.schema.alterTable('overrides', table => {
    table
      .string('promotion_id', 64)
      .nullable()
      .comment('The one promotion that it is for; null: any until it expires');
  });
};

/**
 * @param {import('knex').Knex} knex
 */
exports.down = async function down(knex) {
  // On SQLite, the schema builder would recreate the table and delete the rows
  // that reference it.
  await knex.raw('alter table overrides drop column promotion_id');
};
