import { Knex } from 'knex';
import {
  DeploymentRecord,
  mayStillChange,
} from '../../planner/delivery/record';
import { queueInsert } from '../sql/batchedInserts';
import { inBatches } from '../sql/rows';
import { flag, instant, number, text } from '../tables/column';
import { Table } from '../tables/Table';

export const deployments = new Table<DeploymentRecord>({
  name: 'deployments',
  key: ['promotionId'],
  columns: {
    promotionId: text('promotion_id'),
    stage: text('stage'),
    environment: text('environment'),
    final: flag('is_final'),
    origin: text('origin'),
    freight: text('freight_id'),
    version: text('version'),
    at: instant('at'),
    kind: text('kind'),
    committedAt: instant('committed_at'),
    liveAt: instant('live_at'),
    leadTimeMs: number('lead_ms'),
    failure: text('failure'),
    failedAt: instant('failed_at'),
    restoreTimeMs: number('restore_ms'),
    reached: text('reached_id'),
    latest: flag('is_latest'),
    partOf: text('part_of'),
  },
});

export async function saveDeployments(
  tx: Knex,
  pipelineId: string,
  records: DeploymentRecord[],
): Promise<void> {
  const rows = records.map(record => ({
    ...deployments.toRow(record),
    pipeline_id: pipelineId,
    is_open: mayStillChange(record),
  }));
  for (const batch of inBatches(rows)) {
    await queueInsert(
      tx,
      tx(deployments.name).insert(batch).onConflict('promotion_id').merge(),
    );
  }
}
