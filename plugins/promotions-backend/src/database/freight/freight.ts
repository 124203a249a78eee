import { ConflictError } from '@backstage/errors';
import {
  artifactRevisions,
  Freight,
  FreightWithStatus,
  Page,
} from '@promotions/backstage-plugin-promotions-common';
import {
  commitOf,
  freightOrder,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { Knex } from 'knex';
import { INLINE_LIMIT, keyIn } from '../sql/dialect';
import { isUniqueViolation } from '../sql/errors';
import { matchesSearch } from './freightSearch';
import { withStatus } from './freightStatus';
import { fromCursor, toPage, toCursor } from '../sql/paging';
import { Millis, toOptionalMillis } from '../sql/rows';
import { Changed } from '../tables';
import { freight } from '../tables/freight';
import { Row } from '../tables/Table';
import { saveTerms } from './terms';

export type FreightRow = Row & {
  pipeline_id: string;
  id: string;
  /** See `freightOrder`. */
  sort_key: string;
};

/** Sort order of freight lists. */
export const NEWEST_FIRST = [
  { column: 'sort_key', order: 'desc' as const },
  { column: 'id', order: 'desc' as const },
];

export function toFreight(row: Row): Freight {
  return freight.fromRow(row);
}

/** Returns the columns that determine the sort order of freight. */
export function orderColumns(
  placed: Freight,
): Pick<FreightRow, 'made_at' | 'sort_key' | 'is_placed'> {
  return {
    made_at: toOptionalMillis(placed.madeAt),
    sort_key: freightOrder(placed),
    is_placed: true,
  };
}

/**
 * Leaves existing freight unchanged if it was too old to be in the snapshot.
 */
export async function saveFreight(
  tx: Knex,
  pipelineId: string,
  changed: Changed<Freight>[],
): Promise<void> {
  for (const { before, after } of changed) {
    if (after && before) {
      const isCompleted = before.artifacts !== after.artifacts;
      await guardAlias(after.alias, () =>
        tx(freight.name)
          .where({ pipeline_id: pipelineId, id: after.id })
          .update({
            ...freight.changedColumns(before, after),
            ...((before.origin !== after.origin ||
              before.madeAt !== after.madeAt ||
              isCompleted) &&
              orderColumns(after)),
            ...(isCompleted && { commits_due_at: 0 }),
          }),
      );
      if (isCompleted) {
        await indexArtifacts(tx, pipelineId, after);
      }
    } else if (after) {
      await createFreight(tx, pipelineId, after);
    }
  }
}

async function createFreight(
  tx: Knex,
  pipelineId: string,
  created: Freight,
): Promise<void> {
  const inserted = await guardAlias(created.alias, () =>
    tx(freight.name)
      .insert({
        ...freight.toRow(created),
        ...orderColumns(created),
        pipeline_id: pipelineId,
        has_terms: true,
      })
      .onConflict(['pipeline_id', 'id'])
      .ignore()
      .returning('id'),
  );
  if (inserted.length > 0) {
    await indexArtifacts(tx, pipelineId, created);
  }
}

/** Adds the search terms, and the revisions that `listFreightByVersion` reads. */
async function indexArtifacts(
  tx: Knex,
  pipelineId: string,
  { id, artifacts }: Freight,
): Promise<void> {
  await saveTerms(tx, [{ id, artifacts, pipelineId }]);
  const revisions = new Set(
    artifacts
      .flatMap(artifactRevisions)
      .flatMap(name => [name, commitOf(name) ?? name]),
  );
  if (revisions.size > 0) {
    await tx('freight_revisions')
      .insert(
        [...revisions].map(revision => ({
          pipeline_id: pipelineId,
          revision,
          freight_id: id,
        })),
      )
      .onConflict()
      .ignore();
  }
}

async function guardAlias<T>(
  alias: string,
  write: () => PromiseLike<T>,
): Promise<T> {
  try {
    return await write();
  } catch (error) {
    if (isUniqueViolation(error)) {
      throw new ConflictError(
        `Alias '${alias}' is already used by another version in this pipeline. Choose a different alias.`,
        error,
      );
    }
    throw error;
  }
}

export async function getFreight(
  tx: Knex,
  pipelineId: string,
  idOrAlias: string,
): Promise<FreightWithStatus | undefined> {
  const rows = await tx<FreightRow>('freight')
    .where({ pipeline_id: pipelineId, id: idOrAlias })
    .union(query =>
      query
        .select('*')
        .from('freight')
        .where({ pipeline_id: pipelineId, alias: idOrAlias }),
    )
    .select('*');
  // An ID match takes precedence over an alias match.
  const row = rows.find(({ id }) => id === idOrAlias) ?? rows[0];
  return row && (await withStatus(tx, pipelineId, [toFreight(row)]))[0];
}

/**
 * Returns the names that are already used as a freight ID or alias in the
 * pipeline.
 */
export async function takenNames(
  tx: Knex,
  pipelineId: string,
  names: string[],
): Promise<string[]> {
  const rows: Array<{ name: string }> = await tx('freight')
    .where({ pipeline_id: pipelineId })
    .where(keyIn(tx, 'id', names))
    .select({ name: 'id' })
    .union(
      tx('freight')
        .where({ pipeline_id: pipelineId })
        .where(keyIn(tx, 'alias', names))
        .select({ name: 'alias' }),
    );
  return rows.map(({ name }) => name);
}

export interface FreightQuery {
  limit: number;
  cursor?: string;
  origin?: string;
  /** A user-facing name of the freight, or part of one. */
  search?: string;
}

/** Lists freight, newest first. */
export async function listFreight(
  tx: Knex,
  pipelineId: string,
  query: FreightQuery,
): Promise<Page<FreightWithStatus>> {
  const page = pageOf(await pageRows(tx, pipelineId, query), query, toFreight);
  return { ...page, items: await withStatus(tx, pipelineId, page.items) };
}

/** Like {@link listFreight}, but returns only IDs and uses one query. */
export async function listFreightIds(
  tx: Knex,
  pipelineId: string,
  query: FreightQuery,
): Promise<Page<string>> {
  const rows = await pageRows(tx, pipelineId, query);
  return pageOf(rows, query, ({ id }) => id);
}

/**
 * Builds the first page of {@link listFreightIds} from a list, sorted newest
 * first, that begins with that page.
 */
export function firstPageOf<F extends Freight>(
  newest: readonly F[],
  limit: number,
  total: number,
): Page<F> {
  const items = newest.slice(0, limit);
  const last = items.at(-1);
  return last && total > limit
    ? { items, nextCursor: toCursor([freightOrder(last), last.id]) }
    : { items };
}

function pageRows(
  tx: Knex,
  pipelineId: string,
  { limit, origin, search = '', cursor }: FreightQuery,
) {
  const select = newestFreight(tx, pipelineId, limit + 1).select('*');
  if (origin !== undefined) {
    select.where(either => either.where({ origin }).orWhere({ via: origin }));
  }
  if (search.trim() !== '') {
    select.where(matchesSearch(tx, search.trim()));
  }
  if (cursor !== undefined) {
    select.whereRaw(
      '(sort_key, id) < (?, ?)',
      fromCursor(cursor, ['string', 'string']),
    );
  }
  return select;
}

function pageOf<T>(
  rows: FreightRow[],
  { limit }: FreightQuery,
  toItem: (row: FreightRow) => T,
): Page<T> {
  return toPage({
    rows,
    limit,
    key: row => [row.sort_key, row.id],
    items: pageItems => pageItems.map(toItem),
  });
}

export function newestFreight(tx: Knex, pipelineId: string, limit: number) {
  return tx<FreightRow>('freight')
    .where({ pipeline_id: pipelineId })
    .orderBy(NEWEST_FIRST)
    .limit(limit, INLINE_LIMIT);
}

export async function countFreight(
  tx: Knex,
  pipelineId: string,
): Promise<number> {
  const [{ total }] = await tx('freight')
    .where({ pipeline_id: pipelineId })
    .count<Array<{ total: Millis }>>({ total: '*' });
  return Number(total);
}
