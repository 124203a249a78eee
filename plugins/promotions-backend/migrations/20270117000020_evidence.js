// @ts-check

const IN_FLIGHT =
  "on promotions (pipeline_id, stage, freight_key) where phase in ('Pending', 'Running')";

/**
 * Records why a verification is unproven, lets a policy promote from unwatched
 * stages, and lets a promotion render the head of its source. A request can
 * also queue behind a promotion of the same version that is being aborted.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex.schema.alterTable('verifications', table => {
    table.string('evidence_gap').comment('Null: idle, if it is unproven');
  });
  await knex.schema.alterTable('policies', table => {
    table.boolean('allow_unwatched_upstream').comment('Null: not set');
  });
  await knex.schema.alterTable('promotions', table => {
    table.boolean('source_head').comment('See Promotion.sourceHead');
  });
  // Queries for all promotions in flight cannot use the narrower unique index.
  await knex.raw(`create index promotions_in_flight_idx ${IN_FLIGHT}`);
  await knex.raw('drop index promotions_in_flight_unique');
  await knex.raw(
    `create unique index promotions_in_flight_unique ${IN_FLIGHT} and abort_requested_by is null`,
  );
};

/**
 * @param {import('knex').Knex} knex
 */
exports.down = async function down(knex) {
  await knex.raw('drop index promotions_in_flight_idx');
  await knex.raw('drop index promotions_in_flight_unique');
  await knex.raw(
    `create unique index promotions_in_flight_unique ${IN_FLIGHT}`,
  );
  await knex.raw('alter table verifications drop column evidence_gap');
  await knex.raw('alter table policies drop column allow_unwatched_upstream');
  await knex.raw('alter table promotions drop column source_head');
};
