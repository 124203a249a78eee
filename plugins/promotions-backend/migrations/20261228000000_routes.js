// @ts-check

/**
 * Ties rejections and verifications to environments, which the editor of a
 * document cannot rename.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex.schema.alterTable('rejections', table => {
    table.text('environments').comment('JSON: those of its stages');
  });
  await knex.schema.alterTable('verifications', table => {
    table
      .boolean('deployed')
      .comment('It was shown to have reached the environment');
  });
  await knex.schema.alterTable('promotions', table => {
    table
      .boolean('wrote_to_environment')
      .comment('A step changed a place that its environment owns');
  });
  // No gate required this before, so there was no reason to fake it.
  await knex('verifications')
    .whereNotNull('environment')
    .update({ deployed: true });
  await bindRejections(knex);
};

/**
 * Uses the environment that each stage had at its latest promotion.
 *
 * @param {import('knex').Knex} knex
 */
async function bindRejections(knex) {
  const places = await knex('rejections').distinct('pipeline_id', 'stage');
  for (const { pipeline_id, stage } of places) {
    const latest = knex('promotions')
      .where({ pipeline_id, ...(stage && { stage }) })
      .whereNotNull('environment')
      .groupBy('stage')
      .max('id');
    const environments = await knex('promotions')
      .whereIn('id', latest)
      .pluck('environment');
    if (environments.length > 0) {
      await knex('rejections')
        .where({ pipeline_id, stage })
        .update({ environments: JSON.stringify([...new Set(environments)]) });
    }
  }
}

/**
 * @param {import('knex').Knex} knex
 */
exports.down = async function down(knex) {
  await knex.raw('alter table promotions drop column wrote_to_environment');
  await knex.raw('alter table verifications drop column deployed');
  await knex.raw('alter table rejections drop column environments');
};
