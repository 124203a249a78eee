import {
  ChangeLogEntry,
  ChangeLogQuery,
  Page,
} from '@promotions/backstage-plugin-promotions-common';
import { Knex } from 'knex';
import { createHash } from 'node:crypto';
import { isPostgres, keyIn, tableOfKeys, tableOfRows } from '../sql/dialect';
import { fromCursor, toPage } from '../sql/paging';
import { fromJson, inBatches, Millis, toJson, toMillis } from '../sql/rows';

/*
 * An entry is indexed under every combination of filters that matches it, and
 * under its commits. A page therefore reads a few short index ranges, however
 * large the log is and however few entries match.
 */

const WRITES: Array<ChangeLogEntry['kind']> = ['promotion', 'task', 'outside'];

/** Filter value of a query that does not use the filter. */
const UNFILTERED = '';
/** Environment of an entry that can affect all of them. */
const ALL_ENVIRONMENTS = '*';

interface EntryRow {
  id: string;
  at: Millis;
  entry: string;
}

/** Returns a short, stable key for the values. */
export function digestOf(...values: unknown[]): string {
  return createHash('sha256')
    .update(toJson(values))
    .digest('base64url')
    .slice(0, 22);
}

function filterKeys(
  categories: string[],
  environments: string[],
  owners: string[],
  pipelineIds: string[],
): string[] {
  return categories.flatMap(category =>
    environments.flatMap(environment =>
      owners.flatMap(owner =>
        pipelineIds.map(id => digestOf(category, environment, owner, id)),
      ),
    ),
  );
}

function keysOf(entry: ChangeLogEntry): Set<string> {
  const { kind, environments, owners = [], pipelineId } = entry;
  return new Set(
    filterKeys(
      [WRITES.includes(kind) ? 'writes' : 'rules'],
      [
        UNFILTERED,
        ...(environments.length > 0 ? environments : [ALL_ENVIRONMENTS]),
      ],
      [UNFILTERED, ...owners],
      [UNFILTERED, pipelineId ?? UNFILTERED],
    ),
  );
}

function commitKeys({ commits = [] }: ChangeLogEntry): string[] {
  return commits.map(({ commit }) => digestOf(commit));
}

async function addKeys(
  tx: Knex,
  entries: ChangeLogEntry[],
  keys: (entry: ChangeLogEntry) => string[],
): Promise<void> {
  const rows = entries.flatMap(entry =>
    keys(entry).map(key => [key, String(toMillis(entry.at)), entry.id]),
  );
  if (rows.length > 0) {
    // Without `where`, SQLite reads `on conflict` as a join condition.
    await tx.raw(
      `insert into change_log_filters (filter_key, at, entry_id)
      select filter_key, cast(millis as bigint), entry_id from ? where true
      on conflict do nothing`,
      [tableOfRows(tx, 'added', ['filter_key', 'millis', 'entry_id'], rows)],
    );
  }
}

/** Adds the entries whose IDs are not in the log yet. */
export async function addEntries(
  tx: Knex,
  entries: ChangeLogEntry[],
): Promise<void> {
  for (const batch of inBatches(entries)) {
    const inserted = await tx<EntryRow>('change_log')
      .insert(
        batch.map(entry => ({
          id: entry.id,
          at: toMillis(entry.at),
          entry: toJson(entry),
        })),
      )
      .onConflict('id')
      .ignore()
      .returning('id');
    const added = inserted.map(({ id }) => batch.find(e => e.id === id)!);
    await addKeys(tx, added, entry => [...keysOf(entry), ...commitKeys(entry)]);
    const entities = added.flatMap(({ entityRef, pipelineId }) =>
      entityRef ? { entity_ref: entityRef, pipeline_id: pipelineId } : [],
    );
    if (entities.length > 0) {
      await tx('change_log_entities').insert(entities).onConflict().ignore();
    }
  }
}

export async function getEntries(
  tx: Knex,
  ids: string[],
): Promise<ChangeLogEntry[]> {
  const entries: string[] = await tx('change_log')
    .where(keyIn(tx, 'id', ids))
    .pluck('entry');
  return entries.map(entry => fromJson(entry));
}

export async function entriesOfCommit(tx: Knex, commit: string) {
  const ids: string[] = await tx('change_log_filters')
    .where({ filter_key: digestOf(commit) })
    .pluck('entry_id');
  return getEntries(tx, ids);
}

/** The time and the fields that filters match must not change. */
export async function updateEntry(
  tx: Knex,
  entry: ChangeLogEntry,
): Promise<void> {
  await tx<EntryRow>('change_log')
    .where({ id: entry.id })
    .update({ entry: toJson(entry) });
  await addKeys(tx, [entry], commitKeys);
}

/**
 * Lists entries, newest first.
 *
 * @param query - `environments` has all names of the requested environment
 */
export async function listEntries(
  tx: Knex,
  query: Omit<ChangeLogQuery, 'environment'> & { environments?: string[] },
): Promise<Page<ChangeLogEntry>> {
  const { category, environments, owner, entityRef, limit = 50 } = query;
  const keys = filterKeys(
    category ? [category] : ['writes', 'rules'],
    environments ? [...environments, ALL_ENVIRONMENTS] : [UNFILTERED],
    [owner ?? UNFILTERED],
    entityRef
      ? await tx('change_log_entities')
          .where({ entity_ref: entityRef })
          .pluck('pipeline_id')
      : [UNFILTERED],
  );
  // A single upper bound, so that the planner cannot pick the weaker of two.
  const [at, id] = query.cursor
    ? fromCursor(query.cursor, ['number', 'string'])
    : [query.to ? toMillis(query.to) : Number.MAX_SAFE_INTEGER, ''];
  const newest = tx('change_log_filters')
    .whereRaw('filter_key = wanted.value')
    .whereRaw('(at, entry_id) < (cast(? as bigint), ?)', [at, id])
    .where('at', '>=', query.from ? toMillis(query.from) : 0)
    .orderByRaw('at desc, entry_id desc')
    .limit(limit + 1)
    .select('entry_id');
  const candidates = tx.raw(
    isPostgres(tx)
      ? 'select found.entry_id from ? cross join lateral ? as found'
      : 'select found.id from ? cross join change_log as found on found.id in ?',
    [tableOfKeys(tx, 'wanted', keys), newest],
  );
  const rows: EntryRow[] = await tx('change_log as c')
    .whereRaw(isPostgres(tx) ? 'c.id = any(array(?))' : 'c.id in (?)', [
      candidates,
    ])
    .orderByRaw('c.at desc, c.id desc')
    .limit(limit + 1);
  return toPage({
    rows,
    limit,
    key: row => [Number(row.at), row.id],
    items: page => page.map(({ entry }) => fromJson<ChangeLogEntry>(entry)),
  });
}
