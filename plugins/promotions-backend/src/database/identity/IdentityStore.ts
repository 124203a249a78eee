import { Entity } from '@backstage/catalog-model';
import { PipelineSummary } from '@promotions/backstage-plugin-promotions-common';
import { Stored } from '../identityMatching/matchPipelines';
import { RenameCandidate } from '../identityMatching/renames';
import { Database } from '../database';
import { recordTimelineEntry } from '../pipelines/documents';
import { wakePipelines } from '../pipelines/pipelineLinks';
import { SUMMARY_COLUMNS, toSummary } from '../pipelines/pipelines';
import { isContinuable } from '../pipelines/identityColumns';
import {
  assertUnchanged,
  Continuation,
  continuePipeline,
  SeenPipeline,
} from './continuePipeline';
import {
  Flag,
  hasRows,
  RESTRICTIONS,
  STORED_COLUMNS,
  toStored,
} from './queries';
import { readRecords } from './records';
import { PipelineRow } from '../tables/pipelines';

/** Queries and writes that concern the identity of pipelines. */
export class IdentityStore {
  constructor(private readonly database: Database) {}

  /** The pipelines that the documents of an entity may continue, oldest first. */
  async ofEntity(
    entityRef: string,
    entity: Partial<Entity>,
  ): Promise<Array<Stored & Pick<PipelineSummary, 'state'>>> {
    const rows = await this.database.single(async tx =>
      tx<PipelineRow>('pipelines')
        .where({ entity_ref: entityRef })
        .orderBy('id')
        .select(...STORED_COLUMNS, 'state', 'entity', 'replaced_by'),
    );
    return rows
      .filter(row => isContinuable(row, entity))
      .map(row => ({ ...toStored(row), state: row.state }));
  }

  /**
   * Returns pipelines grouped by declaration, for declarations with a pipeline
   * archived after `since`.
   */
  async renameCandidates(since: number): Promise<RenameCandidate[][]> {
    const rows = await this.database.single(async tx =>
      tx<PipelineRow>('pipelines')
        .whereIn(
          'declaration',
          tx('pipelines')
            .where('archived_at', '>', since)
            .whereNull('replaced_by')
            .select('declaration'),
        )
        .whereNull('replaced_by')
        .whereRaw('(archived_at is null or archived_at > ?)', [since])
        .orderBy('id')
        .select<Array<PipelineRow & { used: Flag; has_freight: Flag }>>(
          ...STORED_COLUMNS,
          'entity_ref',
          'revision',
          'created_at',
          'declaration',
          'unchecked',
          'resembles',
          'confirmed_by',
          hasRows(tx, ['promotions', ...RESTRICTIONS], 'used'),
          hasRows(tx, ['freight'], 'has_freight'),
        ),
    );
    const groups = new Map<unknown, RenameCandidate[]>();
    for (const row of rows) {
      const isPaused = row.unchecked !== null || row.resembles !== null;
      const group = groups.get(row.declaration) ?? [];
      groups.set(row.declaration, group);
      group.push({
        ...toStored(row),
        entityRef: row.entity_ref,
        revision: row.revision,
        createdAt: Number(row.created_at),
        isIndependent: Boolean(
          row.confirmed_by || row.used || (row.has_freight && !isPaused),
        ),
      });
    }
    return [...groups.values()];
  }

  records(ids: string[]) {
    return this.database.read(tx => readRecords(tx, ids));
  }

  continue(continuation: Continuation, now: Date): Promise<PipelineSummary> {
    return this.database.write(tx => continuePipeline(tx, continuation, now));
  }

  confirmAsNew(
    seen: SeenPipeline,
    { confirmedBy, reason }: { confirmedBy: string; reason?: string },
    now: Date,
  ): Promise<PipelineSummary> {
    return this.database.write(async tx => {
      const pipeline = () =>
        tx<PipelineRow>('pipelines').where({ id: seen.id });
      assertUnchanged(await pipeline().forUpdate().first(), seen);
      await pipeline().update({ resembles: null, confirmed_by: confirmedBy });
      await recordTimelineEntry(tx, seen.id, now, {
        kind: 'pipeline.confirmed',
        actor: confirmedBy,
        message: 'The pipeline was confirmed as new.',
        data: { reason },
      });
      await wakePipelines(tx, now, [seen.id]);
      const [row] = await pipeline().select(SUMMARY_COLUMNS);
      return toSummary(row);
    });
  }
}
