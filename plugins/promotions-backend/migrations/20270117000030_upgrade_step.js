// @ts-check

/**
 * Completes the rows of 1.1 and earlier, which later versions repaired on each
 * read, and adds the record of the upgrade step that needs the backend's code.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex.schema.createTable('data_upgrades', table => {
    table.comment('The upgrade steps that have finished');
    table.string('name').primary();
  });

  // A rollback by hand has no promotion.
  await knex.raw(
    `update rollback_marks set kind = case
       when promotion_id = '' and rolled_back_by like 'target:%' then 'cluster'
       when promotion_id = '' then 'git'
       when rolled_back_by like 'policy:%' then 'policy'
       else 'user' end
     where kind is null`,
  );

  // 1.0 stored only the message, which also names the failed steps.
  for (const table of ['promotions', 'tasks']) {
    const rows = await knex(table)
      .whereNull('cause')
      .whereRaw("message like '%Step ''%'")
      .select('id', 'message');
    for (const { id, message } of rows) {
      const cause = message.replace(/Step '.*?'(?: in (\S+: )|: )/g, '$1');
      if (cause !== message) {
        await knex(table).where({ id }).update({ cause });
      }
    }
  }
};

/**
 * @param {import('knex').Knex} knex
 */
exports.down = async function down(knex) {
  await knex.schema.dropTable('data_upgrades');
};
