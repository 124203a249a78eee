// @ts-check

const COLUMNS = {
  fingerprint: 'JSON: hashes of what it has declared; filled in by the backend',
  declaration: 'Hash of its catalog file and its document or template',
  unchecked: 'JSON: what has not been compared with other pipelines yet',
  resembles: 'JSON: the pipelines that it may continue, until it is confirmed',
  confirmed_by: 'Who confirmed that it is new',
  replaced_by: 'The pipeline that took over its document',
};

const PARTIAL_INDEXES = {
  pipelines_unchecked_idx: '(id) where unchecked is not null',
  pipelines_archived_idx: '(archived_at) where archived_at is not null',
  pipelines_declaration_idx: '(declaration) where declaration is not null',
};

/**
 * Adds the data that identifies a pipeline after its document or entity has
 * moved.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex.schema.alterTable('pipelines', table => {
    for (const [name, comment] of Object.entries(COLUMNS)) {
      table.text(name).comment(comment);
    }
    table
      .bigInteger('checked_archival')
      .comment('The archived_at for which successors were looked for');
  });
  await knex('pipelines')
    .whereNotNull('archived_at')
    .update({ checked_archival: knex.ref('archived_at') });
  for (const [name, definition] of Object.entries(PARTIAL_INDEXES)) {
    await knex.raw(`create index ${name} on pipelines ${definition}`);
  }
};

/**
 * @param {import('knex').Knex} knex
 */
exports.down = async function down(knex) {
  for (const name of Object.keys(PARTIAL_INDEXES)) {
    await knex.raw(`drop index ${name}`);
  }
  for (const name of [...Object.keys(COLUMNS), 'checked_archival']) {
    await knex.raw(`alter table pipelines drop column ${name}`);
  }
};
