import { TargetState } from '@promotions/backstage-plugin-promotions-common';
import { PendingEvent } from '@promotions/backstage-plugin-promotions-common/engine';
import { Knex } from 'knex';
import { isPostgres, keyIn, tableOfRows } from '../sql/dialect';
import { targets } from '../tables/targets';
import { insertRows, pendingEvents } from './events';

/** The result of an event that only moves a target to a later commit. */
export interface Repeat {
  pipelineId: string;
  /** The revision of the pipeline at which that is known. */
  revision: number;
  state: TargetState;
}

const OUTCOME = 'The event repeats the version that the target runs.';

const COLUMNS = [
  'stage',
  'target',
  'revision',
  'at',
  'received_at',
  'url',
  'message',
  'reports',
];

/**
 * Stores events as processed and updates their targets, without a pass. That
 * changes no decision, so the revisions of the pipelines stay the same.
 *
 * @returns whether each event is new, or undefined if it was not stored because
 * its pipeline has changed or is about to
 */
export async function saveRepeats(
  tx: Knex,
  repeats: Array<Repeat & { event: PendingEvent & { pipelineId: string } }>,
  now: Date,
): Promise<Array<boolean | undefined>> {
  const ids = repeats.map(it => it.pipelineId);
  const revisions = await touchIdlePipelines(tx, ids, now);
  const valid = repeats.filter(
    ({ pipelineId, revision, event }) =>
      event.pipelineId === pipelineId && revisions.get(pipelineId) === revision,
  );
  const isNew = await insertRows(
    tx,
    valid.map(({ event }) => event),
    now,
    OUTCOME,
  );
  await updateTargets(
    tx,
    valid.filter((_, index) => isNew[index]),
  );
  return repeats.map(it => isNew[valid.indexOf(it)]);
}

/**
 * Locks the pipelines that have no writer and no pending events, and returns
 * their revisions. The new update time invalidates cached snapshots.
 */
async function touchIdlePipelines(tx: Knex, ids: string[], now: Date) {
  const idle = tx('pipelines as idle')
    .where(keyIn(tx, 'idle.id', ids))
    .whereNotExists(pendingEvents(tx).whereRaw('e.pipeline_id = idle.id'))
    .select('idle.id');
  const rows = await tx('pipelines')
    .whereIn('id', isPostgres(tx) ? idle.forNoKeyUpdate().skipLocked() : idle)
    .update({
      updated_at: tx.raw(
        'case when updated_at < :now then :now else updated_at + 1 end',
        { now: now.getTime() },
      ),
    })
    .returning<Array<{ id: string; revision: number }>>(['id', 'revision']);
  return new Map(rows.map(({ id, revision }) => [id, revision]));
}

async function updateTargets(tx: Knex, repeats: Repeat[]): Promise<void> {
  const newest = new Map(
    [...repeats]
      .sort((a, b) => a.state.at.localeCompare(b.state.at))
      .map(({ pipelineId, state }) => {
        const row = targets.toRow(state);
        const values = COLUMNS.map(name => row[name]?.toString() ?? null);
        const key = JSON.stringify([pipelineId, state.stage, state.target]);
        return [key, [pipelineId, ...values]];
      }),
  );
  if (newest.size === 0) {
    return;
  }
  const columns = ['pipeline_id', ...COLUMNS];
  await tx.raw(
    `update target_states
      set revision = later.revision, url = later.url, message = later.message,
        reports = later.reports, at = cast(later.at as bigint),
        received_at = cast(later.received_at as bigint)
      from ?
      where target_states.pipeline_id = later.pipeline_id
        and target_states.stage = later.stage
        and target_states.target = later.target
        and target_states.at <= cast(later.at as bigint)`,
    [tableOfRows(tx, 'later', columns, [...newest.values()])],
  );
}
