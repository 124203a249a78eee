import {
  Page,
  PipelineName,
  VersionPlace,
} from '@promotions/backstage-plugin-promotions-common';
import {
  allReports,
  hasDeployedUnknown,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { Knex } from 'knex';
import { VersionSearch } from '../../planner/versions/search/VersionSearch';
import { Database } from '../database';
import { readVersionRecords } from '../pipelines/versionRecords';
import { keyIn, tableOfRows } from '../sql/dialect';
import { FreightRow, NEWEST_FIRST, toFreight } from '../freight/freight';
import { BY_NAME, readPage } from '../sql/paging';
import { fromJson, Millis } from '../sql/rows';
import { TABLES } from '../tables';
import { NO_PROMOTION, rejections } from '../tables/freightStatus';
import { Row } from '../tables/Table';

export interface FreightKey {
  pipelineId: string;
  freight: string;
}

export type StoredPlace = FreightKey &
  Omit<VersionPlace, 'environment'> & {
    /** The target that reported the freight. */
    target?: string;
  };

type PlaceRow = FreightKey & { stage: string; since?: Millis | null };

const PLACE = {
  pipelineId: 'pipeline_id',
  freight: 'freight_id',
  stage: 'stage',
};

/** Sorts after every character. */
const LAST = '\u{10FFFF}';

/**
 * Searches freight across all pipelines, with a fixed number of queries per
 * call.
 */
export class VersionStore {
  constructor(private readonly database: Database) {}

  /** Lists the pipelines that have matching freight, by name. */
  async pipelines(
    search: VersionSearch,
    query: { limit: number; cursor?: string; entityRefs?: string[] },
  ): Promise<Page<PipelineName>> {
    const { entityRefs } = query;
    return this.database.single(async knex => {
      const select = knex('pipelines')
        .whereIn('id', matchingTerms(knex, search).select('pipeline_id'))
        .whereNull('archived_at')
        .select('id', 'name', 'title', { entityRef: 'entity_ref' });
      if (entityRefs) {
        select.where(keyIn(knex, 'entity_ref', entityRefs));
      }
      return readPage(select, BY_NAME, query, (row: PipelineName) => ({
        ...row,
        title: row.title ?? undefined,
      }));
    });
  }

  /** Returns the matching freight of the pipelines, newest first. */
  findFreight(
    search: VersionSearch,
    pipelineIds: string[],
  ): Promise<FreightKey[]> {
    return this.database.single(async tx =>
      tx('freight')
        .whereIn(
          ['pipeline_id', 'id'],
          matchingTerms(tx, search)
            .where(keyIn(tx, 'pipeline_id', pipelineIds))
            .select('pipeline_id', 'freight_id'),
        )
        .orderBy(NEWEST_FIRST)
        .select({ pipelineId: 'pipeline_id', freight: 'id' }),
    );
  }

  /**
   * Returns where the pipelines' freight arrives, is reported or waits, most
   * significant first.
   */
  places(pipelineIds: string[]): Promise<StoredPlace[]> {
    return this.database.read(async tx => {
      const inPipelines = keyIn(tx, 'pipeline_id', pipelineIds);
      const open: Array<PlaceRow & { phase: string }> = await tx('promotions')
        .where(inPipelines)
        .whereRaw("phase in ('Pending', 'Running')")
        .select({
          ...PLACE,
          freight: 'freight',
          since: 'created_at',
          phase: 'phase',
        });
      const waits: PlaceRow[] = await tx('waits')
        .where(inPipelines)
        .select(PLACE);
      const targets: Row[] = await tx(TABLES.targets.name).where(inPipelines);
      const promoted = (phase: string, state: StoredPlace['state']) =>
        open
          .filter(row => row.phase === phase)
          .flatMap(row =>
            fromJson<string[]>(row.freight).map(freight =>
              toPlace({ ...row, freight }, state),
            ),
          );
      return [
        ...promoted('Running', 'arrives'),
        ...targets.flatMap(toReported),
        ...promoted('Pending', 'waits'),
        ...waits.map(row => toPlace(row, 'waits')),
      ];
    });
  }

  /** Reads the records that show whether the freight runs. */
  sources(keys: FreightKey[]) {
    const ids = [...new Set(keys.map(key => key.pipelineId))];
    return this.database.read(tx =>
      readVersionRecords(
        tx,
        ids,
        keys.map(key => key.freight),
      ),
    );
  }

  /**
   * Returns the freight, newest first, with the stages that it has left and its
   * rejections.
   */
  async details(keys: FreightKey[]) {
    return this.database.read(async tx => {
      const pairs = keys.map(toPair);
      const of = (table: string, column = 'freight_id') =>
        tx(table).whereIn(
          ['pipeline_id', column],
          tx
            .from(tableOfRows(tx, 'wanted', ['p', 'f'], pairs))
            .select('p', 'f'),
        );
      const freight: FreightRow[] = await of('freight', 'id').orderBy(
        NEWEST_FIRST,
      );
      const columns = [...Object.values(PLACE), 'left_at'];
      // Old stays may be archived, but a verification also stores when the last stay ended.
      const verified = of('verifications').whereNotNull('left_at');
      const former: PlaceRow[] = await tx
        .from(
          of('stays')
            .select(columns)
            .unionAll(verified.select(columns))
            .unionAll(
              of('baselines').select(...Object.values(PLACE), 'replaced_at'),
            )
            .as('ended'),
        )
        .groupBy(Object.values(PLACE))
        .select(PLACE, tx.raw('max(left_at) as since'));
      const reverted: PlaceRow[] = await of('rollback_marks')
        .where({ promotion_id: NO_PROMOTION })
        .whereRaw('ineffective is not true')
        .select({ ...PLACE, since: 'rolled_back_at' });
      const rejected: FreightRow[] = await of(rejections.name);
      return {
        freight: freight.map(row => ({
          ...toFreight(row),
          pipelineId: row.pipeline_id,
        })),
        places: [
          ...reverted.map(row => ({
            ...toPlace(row, 'ran'),
            rolledBackByHand: true,
          })),
          ...former.map(row => toPlace(row, 'ran')),
        ],
        rejections: rejected.map(row => ({
          ...rejections.fromRow(row),
          pipelineId: row.pipeline_id,
        })),
      };
    });
  }
}

export function matchingTerms(knex: Knex, { terms, prefixes }: VersionSearch) {
  return knex('freight_terms').where(any => {
    any.where(keyIn(knex, 'term', terms));
    for (const prefix of prefixes) {
      any.orWhereBetween('term', [prefix, prefix + LAST]);
    }
  });
}

function toPair({ pipelineId, freight }: FreightKey): string[] {
  return [pipelineId, freight];
}

function toReported(row: Row): StoredPlace[] {
  const state = TABLES.targets.fromRow(row);
  const { stage, target } = state;
  const pipelineId = String(row.pipeline_id);
  return allReports(state).flatMap(({ freight, at: since }) =>
    freight && !hasDeployedUnknown(state)
      ? { pipelineId, freight, stage, target, state: 'reported', since }
      : [],
  );
}

function toPlace(
  { pipelineId, freight, stage, since }: PlaceRow,
  state: StoredPlace['state'],
): StoredPlace {
  const at = since ? new Date(Number(since)).toISOString() : undefined;
  return { pipelineId, freight, stage, state, since: at };
}
