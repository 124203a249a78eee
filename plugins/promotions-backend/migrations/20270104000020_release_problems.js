// @ts-check

const MINUTE_MS = 60_000;
const TABLES = ['promotions', 'stage_runs'];

/** A release of this age is not reported for a problem of that kind. */
const OLD_AFTER_MS = {
  releaseStalled: 15 * MINUTE_MS,
  releaseUnhealthy: 24 * 60 * MINUTE_MS,
};

/**
 * Stores the progress and the problem of releases. Releases that have long
 * been in progress count as reported, so that the upgrade shows their problems
 * without notifying anybody.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  for (const name of TABLES) {
    await knex.schema.alterTable(name, table => {
      table.text('progress').comment('JSON: the last milestone');
      table.text('problem').comment('JSON: why it is stalled or unhealthy');
    });
  }
  await knex.schema.alterTable('incidents', table => {
    table
      .text('release_key')
      .notNullable()
      .defaultTo('')
      .comment('The release that has the problem, if any');
  });
  const now = Date.now();
  const promotions = await knex('promotions').where({ phase: 'Running' });
  const runs = await knex('stage_runs').where({ state: 'Progressing' });
  const requests = await knex('promotions').where({ phase: 'Pending' });
  // A stage stores one incident of each kind, so the first release counts.
  for (const row of [...promotions, ...runs, ...requests]) {
    const { pipeline_id, stage, id, promotion_id, started_at } = row;
    const { round = started_at ? 1 : 0 } = row;
    for (const [kind, age] of Object.entries(OLD_AFTER_MS)) {
      if (now - Number(started_at ?? row.created_at) > age) {
        await knex('incidents')
          .insert({
            pipeline_id,
            stage,
            kind,
            freight: '[]',
            release_key: `${promotion_id ?? id}/${round}`,
            started_at: now,
          })
          .onConflict(['pipeline_id', 'stage', 'kind'])
          .ignore();
      }
    }
  }
};

/**
 * @param {import('knex').Knex} knex
 */
exports.down = async function down(knex) {
  await knex('incidents').whereNot({ release_key: '' }).delete();
  await knex.raw('alter table incidents drop column release_key');
  for (const name of TABLES) {
    await knex.raw('alter table ?? drop column progress', [name]);
    await knex.raw('alter table ?? drop column problem', [name]);
  }
};
