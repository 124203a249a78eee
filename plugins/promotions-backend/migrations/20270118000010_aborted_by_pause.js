// @ts-check

/**
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex.schema.alterTable('promotions', table => {
    table.boolean('aborted_by_pause').comment('See Promotion.abortedByPause');
  });
  // Earlier releases recorded this only in the message.
  await knex('promotions')
    .where({
      message:
        'Aborted because the backend started with all automation paused.',
    })
    .update({ aborted_by_pause: true });
};

/**
 * @param {import('knex').Knex} knex
 */
exports.down = async function down(knex) {
  await knex.raw('alter table promotions drop column aborted_by_pause');
};
