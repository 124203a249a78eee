import { Freight } from '@promotions/backstage-plugin-promotions-common';
import { PromotionFacts } from '@promotions/backstage-plugin-promotions-common/internal';
import { Knex } from 'knex';
import { keyIn } from '../sql/dialect';
import { toFreight } from '../freight/freight';
import { selectPinnedInputs } from './pinnedInputs';
import { fromJson, toMillis } from '../sql/rows';
import { WorkFacts, WorkRef } from '../types';
import { TABLES } from '../tables';
import { Row } from '../tables/Table';
import { Selection, readBatch, sortedBy } from '../sql/batchedReads';
import { selectCurrent, toCurrent } from '../stageRuns/stays';
import { PipelineRow } from '../tables/pipelines';

/**
 * Reads the input of steps: the current pipeline and entity, the requested
 * freight in order, and the freight of other origins that the stage ran at
 * `at`. Returns undefined if the pipeline does not exist.
 */
export async function readWorkFacts(
  tx: Knex,
  {
    pipelineId,
    stage,
    freight: ids,
    at,
    inputsOf,
  }: {
    pipelineId: string;
    stage: string;
    freight: string[];
    /** ISO 8601. */
    at: string;
    /** The work whose pinned inputs are returned as `pinned`. */
    inputsOf?: WorkRef;
  },
): Promise<WorkFacts | undefined> {
  const rows = await readBatch(tx, {
    pipeline: selectPipeline(tx, pipelineId),
    pinned: selectPinnedInputs(tx, inputsOf),
    stays: selectCurrent(tx, pipelineId),
    named: selectFreight(
      tx('freight')
        .where({ pipeline_id: pipelineId })
        .where(keyIn(tx, 'id', ids)),
    ),
    current: selectFreight(
      tx('freight')
        .where({ pipeline_id: pipelineId })
        .whereIn(
          'id',
          tx('stays')
            .where({ pipeline_id: pipelineId, stage })
            .where('since', '<=', toMillis(at))
            .where(query =>
              query
                .whereRaw('is_current')
                .orWhere('left_at', '>', toMillis(at)),
            )
            .select('freight_id'),
        ),
    ),
  });
  const [pipeline] = rows.pipeline;
  if (!pipeline) {
    return undefined;
  }
  const byId = new Map(rows.named.map(row => [row.id, toFreight(row)]));
  const requested = ids.flatMap(id => byId.get(id) ?? []);
  const current = sortedBy(rows.current, ['origin']);
  const [pinned] = rows.pinned;
  const isOther = ({ origin }: Freight) =>
    !requested.some(freight => freight.origin === origin);
  return {
    pipeline: {
      id: pipelineId,
      name: pipeline.name,
      entityRef: pipeline.entity_ref,
    },
    entity: fromJson<Record<string, unknown>>(pipeline.entity),
    freight: [...requested, ...current.map(toFreight).filter(isOther)],
    ...(toCurrent(rows.stays).some(
      it => it.stage === stage && it.healthChecks?.some(({ until }) => until),
    ) && { mayHaveOpenRequests: true }),
    ...(pinned && { pinned: fromJson<PromotionFacts>(pinned.inputs) }),
  };
}

function selectPipeline(
  tx: Knex,
  id: string,
): Selection<Pick<PipelineRow, 'name' | 'entity_ref' | 'entity'>> {
  return {
    columns: ['name', 'entity_ref', 'entity'],
    rows: tx('pipelines').where({ id }),
  };
}

function selectFreight(rows: Knex.QueryBuilder): Selection<Row> {
  return { columns: TABLES.freight.columns, rows };
}
