// @ts-check

/**
 * Lets a pipeline skip the wake-up for a condition's expiry if the expiry has
 * been extended.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex.schema.alterTable('pipelines', table => {
    table
      .bigInteger('expiry_at')
      .nullable()
      .comment('As wake_at, where only a condition expires then');
    table
      .bigInteger('rests_until')
      .nullable()
      .comment('What wake_at is if that does not happen; null: nothing');
  });
};

/**
 * @param {import('knex').Knex} knex
 */
exports.down = async function down(knex) {
  // On SQLite, the schema builder would recreate the table and delete the rows
  // that reference it.
  await knex.raw('alter table pipelines drop column expiry_at');
  await knex.raw('alter table pipelines drop column rests_until');
};
