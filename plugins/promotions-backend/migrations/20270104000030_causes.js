// @ts-check

const COLUMNS = [
  ['promotions', 'cause', 'The message without the names of steps'],
  ['tasks', 'cause', 'The message without the names of steps'],
  ['conditions', 'last_known_status', 'The status before its probe failed'],
];

/**
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  for (const [name, column, comment] of COLUMNS) {
    await knex.schema.alterTable(name, table => {
      table.text(column).comment(comment);
    });
  }
};

/**
 * @param {import('knex').Knex} knex
 */
exports.down = async function down(knex) {
  for (const [name, column] of COLUMNS) {
    await knex.raw('alter table ?? drop column ??', [name, column]);
  }
};
