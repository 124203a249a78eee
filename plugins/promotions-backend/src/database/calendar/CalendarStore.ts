import {
  Freight,
  Policy,
  Promotion,
} from '@promotions/backstage-plugin-promotions-common';
import { Span } from '@promotions/backstage-plugin-promotions-common/internal';
import { Database } from '../database';
import { readDeclared } from '../pipelines/declared';
import { keyIn } from '../sql/dialect';
import { freezes, policies } from '../administration/rules';
import { FreightRow, toFreight } from '../freight/freight';
import { DeclaredPipeline } from '../types';
import { promotions } from '../tables/promotions';
import { DatedFreeze, freezesEndedAfter } from '../administration/pastFreezes';
import { PipelineRow } from '../tables/pipelines';

/** Number of deployments to one stage on one day. */
export interface DayCount {
  pipelineId: string;
  stage: string;
  environment: string | null;
  /** Index into the requested days. */
  day: number;
  deployments: number;
  failures: number;
}

/** Calendar queries across many pipelines. */
export class CalendarStore {
  constructor(private readonly database: Database) {}

  /**
   * Returns the current policies and freezes, plus the freezes that ended after
   * `since`.
   */
  rules(
    since: number,
  ): Promise<{ policies: Policy[]; freezes: DatedFreeze[] }> {
    return this.database.read(async tx => ({
      policies: await policies.all(tx),
      freezes: [
        ...(await freezesEndedAfter(tx, since)),
        ...(await freezes.all(tx)),
      ],
    }));
  }

  /** `declared` is incremented when the document or the entity changes. */
  versions(ids: string[]): Promise<Pick<PipelineRow, 'id' | 'declared'>[]> {
    return this.database.single(async knex =>
      knex<PipelineRow>('pipelines')
        .where(keyIn(knex, 'id', ids))
        .select('id', 'declared'),
    );
  }

  documents(ids: string[]): Promise<DeclaredPipeline[]> {
    return this.database.single(knex => readDeclared(knex, ids));
  }

  /** Returns the pending promotions, each with its freight. */
  requests(
    ids: string[],
  ): Promise<Array<{ promotion: Promotion; freight: Freight }>> {
    return this.database.read(async tx => {
      const rows = await tx(promotions.name)
        .where(keyIn(tx, 'pipeline_id', ids))
        .where({ phase: 'Pending' });
      const pending = rows.map(row => promotions.fromRow(row));
      if (pending.length === 0) {
        return [];
      }
      const found = await tx<FreightRow>('freight')
        .where(
          keyIn(
            tx,
            'pipeline_id',
            pending.map(item => item.pipelineId),
          ),
        )
        .where(
          keyIn(
            tx,
            'id',
            pending.flatMap(item => item.freight),
          ),
        );
      const byKey = new Map(
        found.map(row => [`${row.pipeline_id} ${row.id}`, row]),
      );
      return pending.flatMap(promotion => {
        const row = byKey.get(
          `${promotion.pipelineId} ${promotion.freight[0]}`,
        );
        return row ? [{ promotion, freight: toFreight(row) }] : [];
      });
    });
  }

  /** @param days - Consecutive days, which may differ in length. */
  deployments(ids: string[], days: Span[]): Promise<DayCount[]> {
    const cases = days.map((_, n) => `when at < ? then ${n}`).join(' ');
    return this.database.single(async knex =>
      knex('deployments')
        .whereNull('part_of')
        .where(keyIn(knex, 'pipeline_id', ids))
        .where('at', '>=', days[0].from)
        .where('at', '<', days[days.length - 1].to)
        .groupBy('pipeline_id', 'stage', 'environment', 'day')
        .select<DayCount[]>(
          'pipeline_id as pipelineId',
          'stage',
          'environment',
          knex.raw(
            `case ${cases} end as day`,
            days.map(({ to }) => to),
          ),
          knex.raw('cast(count(*) as integer) as deployments'),
          knex.raw('cast(count(failure) as integer) as failures'),
        ),
    );
  }
}
