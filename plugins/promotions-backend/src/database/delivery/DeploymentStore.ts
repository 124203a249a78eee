import { DeploymentQuery } from '@promotions/backstage-plugin-promotions-common';
import { Knex } from 'knex';
import { DeliveryRange, DeliveryTally } from '../../planner/delivery/figures';
import { DeploymentRecord } from '../../planner/delivery/record';
import { isExternalReleaseId } from './externalReleases';
import { Database } from '../database';
import { isPostgres, keyIn, tableOfRows } from '../sql/dialect';
import { fromCursor, SortKey } from '../sql/paging';
import { optional } from '../sql/rows';
import { Row } from '../tables/Table';
import { SUBJECTS_TABLE } from './subjects';
import { deployments } from './table';

export interface DeploymentFilter extends Pick<
  DeploymentQuery,
  'pipelineId' | 'final' | 'failed' | 'rollbacks'
> {
  range: DeliveryRange;
  /** Current and former names. Also selects deployments without an environment. */
  environments?: string[];
}

export interface Place {
  pipelineId: string;
  stage: string;
  /** The environment that was recorded for a deployment. */
  environment?: string;
}

export interface StageTally extends DeliveryTally, Place {
  period: number;
  /** Set for a single deployment that has subjects in common with another pipeline. */
  shared?: { subjects: string[]; isExternal: boolean };
}

/** Visible stages, and those of them that are now in a selected environment. */
interface Places {
  visible: Place[];
  selected: Place[];
}

export interface ListedDeployment extends DeploymentRecord, Place {
  archived: boolean;
  external?: true;
  key: SortKey;
}

/** Restricts a query by the column that holds pipeline IDs. */
interface Restriction {
  restrict(query: Knex.QueryBuilder, column: string): void;
}

const SORTED_BY = {
  newest: 'd.at',
  oldest: 'd.at',
  leadTime: 'coalesce(d.lead_ms, -1)',
  restoreTime: 'coalesce(d.restore_ms, -1)',
};

/** Deployment queries across many pipelines. */
export class DeploymentStore {
  constructor(private readonly database: Database) {}

  /** Returns totals for each stage and period that has deployments. */
  async tally(
    selection: DeploymentFilter,
    pipelineIds: string[],
    periodMs: number,
  ): Promise<StageTally[]> {
    const shared = await this.#findShared(selection, pipelineIds);
    const rows: Row[] = await this.database.single(knex => {
      const list = isPostgres(knex) ? 'string_agg' : 'group_concat';
      return selected(knex, selection)
        .where(keyIn(knex, 'd.pipeline_id', pipelineIds))
        .groupBy(
          'd.pipeline_id',
          'd.stage',
          'd.environment',
          'period',
          'shared_id',
        )
        .select(
          'd.pipeline_id',
          'd.stage',
          'd.environment',
          knex.raw('case when ? then d.promotion_id end as shared_id', [
            keyIn(knex, 'd.promotion_id', [...shared.keys()]),
          ]),
          knex.raw(
            `(d.at - cast(? as bigint)) / cast(? as bigint) as period,
            count(*) filter (where kind <> 'rollback') as deployments,
            count(*) filter (where kind = 'rollback') as rollbacks,
            count(failure) filter (where kind <> 'rollback') as failures,
            count(live_at) filter (where kind = 'change') as delivered,
            ${list}(cast(lead_ms as text), ',') as leads,
            ${list}(cast(restore_ms as text), ',') filter (where kind <> 'rollback') as restores`,
            [selection.range.from, periodMs],
          ),
        );
    });
    return rows.map(row => ({
      pipelineId: String(row.pipeline_id),
      stage: String(row.stage),
      environment: optional(row.environment as string | null),
      period: Number(row.period),
      deployments: Number(row.deployments),
      rollbacks: Number(row.rollbacks),
      failures: Number(row.failures),
      delivered: Number(row.delivered),
      leadTimes: numbers(row.leads),
      restoreTimes: numbers(row.restores),
      shared: shared.get(row.shared_id as string),
    }));
  }

  /** Returns the deployments that share subjects with another pipeline, by ID. */
  async #findShared(selection: DeploymentFilter, pipelineIds: string[]) {
    const rows: Array<{ id: string; subject: string }> =
      await this.database.single(knex =>
        selected(knex, selection)
          .where(keyIn(knex, 'd.pipeline_id', pipelineIds))
          .join(`${SUBJECTS_TABLE} as s`, 's.promotion_id', 'd.promotion_id')
          .whereExists(
            knex(`${SUBJECTS_TABLE} as other`).whereRaw(
              'other.subject = s.subject and other.pipeline_id <> s.pipeline_id',
            ),
          )
          .select('s.promotion_id as id', 's.subject'),
      );
    const shared = new Map<string, StageTally['shared']>();
    for (const { id, subject } of rows) {
      shared.set(id, {
        subjects: [...(shared.get(id)?.subjects ?? []), subject],
        isExternal: isExternalReleaseId(id),
      });
    }
    return shared;
  }

  /**
   * Returns the stages that these pipelines have ever deployed to, including
   * removed stages.
   */
  places(pipelineIds: string[]): Promise<Place[]> {
    return this.database.single(knex =>
      knex(deployments.name)
        .where(keyIn(knex, 'pipeline_id', pipelineIds))
        .whereRaw('is_open')
        .distinct<Place[]>({ pipelineId: 'pipeline_id' }, 'stage'),
    );
  }

  async list(
    query: DeploymentFilter & Pick<DeploymentQuery, 'sort' | 'cursor'>,
    within: Restriction | Places,
    limit: number,
  ): Promise<ListedDeployment[]> {
    const { sort = 'newest', cursor } = query;
    const after = cursor && fromCursor(cursor, ['number', 'string']);
    const [order, beyond] = sort === 'oldest' ? ['asc', '>'] : ['desc', '<'];
    const rows: Row[] = await this.database.single(knex => {
      const page = selected(knex, query)
        .select('d.*', knex.raw(`${SORTED_BY[sort]} as sorted`))
        .orderByRaw(`sorted ${order}, d.promotion_id ${order}`)
        .limit(limit);
      if ('selected' in within) {
        page
          .where(isIn(knex, within.visible))
          .where(either =>
            either
              .whereNotNull('d.environment')
              .orWhere(isIn(knex, within.selected)),
          );
      } else {
        within.restrict(page, 'd.pipeline_id');
      }
      if (after) {
        page.whereRaw(
          `(${SORTED_BY[sort]}, d.promotion_id) ${beyond} (cast(? as bigint), ?)`,
          after,
        );
      }
      return knex
        .from(page.as('page'))
        .leftJoin('promotions', 'promotions.id', 'page.promotion_id')
        .orderByRaw(`page.sorted ${order}, page.promotion_id ${order}`)
        .select('page.*', 'promotions.id as kept');
    });
    return rows.map(row => ({
      ...deployments.fromRow(row),
      pipelineId: String(row.pipeline_id),
      archived: row.kept === null,
      ...(isExternalReleaseId(String(row.promotion_id)) && { external: true }),
      key: [Number(row.sorted), String(row.promotion_id)],
    }));
  }
}

function isIn(knex: Knex, places: Place[]): Knex.Raw {
  const rows = places.map(item => [item.pipelineId, item.stage]);
  return knex.raw('(d.pipeline_id, d.stage) in (select * from ?)', [
    tableOfRows(knex, 'places', ['pipeline', 'stage'], rows),
  ]);
}

function selected(knex: Knex, selection: DeploymentFilter): Knex.QueryBuilder {
  const { range, pipelineId, environments, final, failed, rollbacks } =
    selection;
  const query = knex('deployments as d')
    .whereNull('d.part_of')
    .where('d.at', '>=', range.from)
    .where('d.at', '<', range.to);
  if (pipelineId !== undefined) {
    query.where('d.pipeline_id', pipelineId);
  }
  if (environments) {
    query.where(either =>
      either
        .whereNull('d.environment')
        .orWhere(keyIn(knex, 'd.environment', environments)),
    );
  }
  for (const [wanted, condition] of [
    [final, 'd.is_final'],
    [failed, 'd.failure is not null'],
    [rollbacks, "d.kind = 'rollback'"],
  ] as const) {
    if (wanted !== undefined) {
      query.whereRaw(wanted ? condition : `not (${condition})`);
    }
  }
  return query;
}

function numbers(list: unknown): number[] {
  return typeof list === 'string' ? list.split(',').map(Number) : [];
}
