// @ts-check

/**
 * Tracks running scheduled jobs, so that other replicas can detect when a job's
 * process has died.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex.schema.createTable('running_jobs', table => {
    table.comment('Jobs of the scheduler that a replica runs now');
    table.string('job', 255).primary().comment('Its id');
    table.string('beat', 40).notNullable().comment('New every few seconds');
  });
};

/**
 * @param {import('knex').Knex} knex
 */
exports.down = async function down(knex) {
  await knex.schema.dropTable('running_jobs');
};
