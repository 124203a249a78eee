// @ts-check

/**
 * Lets freezes select components and owners, and stores ended freezes for the
 * calendar.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex.schema.alterTable('freezes', table => {
    table.text('selection').nullable().comment('JSON; null: not narrowed');
  });
  await knex.schema.createTable('past_freezes', table => {
    table.comment('Freezes as they were until they were ended or replaced');
    table.string('id', 64).primary().comment('ULID; not that of the freeze');
    table.bigInteger('ended_at').notNullable();
    table.text('definition').notNullable().comment('JSON');
    table.index(['ended_at'], 'past_freezes_ended_idx');
  });
};

/**
 * @param {import('knex').Knex} knex
 */
exports.down = async function down(knex) {
  await knex.schema.dropTable('past_freezes');
  await knex.raw('alter table freezes drop column selection');
};
