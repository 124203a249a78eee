import { TargetState } from '@promotions/backstage-plugin-promotions-common';
import { PendingEvent } from '@promotions/backstage-plugin-promotions-common/internal';
import { Knex } from 'knex';
import { isPostgres, keyIn, tableOfRows } from '../sql/dialect';
import { Row } from '../tables/Table';
import { targets } from '../tables/targets';
import { StoredReport } from '../types';
import { pendingEvents } from './events';
import { saveResolutions } from './reports';

/** A report that only repeats a deployment, and its target's new state. */
export interface Repeat {
  report: StoredReport;
  /** The revision of the pipeline that it was compared with. */
  revision: number;
  state: TargetState;
}

const OUTCOME = 'The event repeats the version that the target runs.';

const KEY_COLUMNS = ['pipeline_id', ...targets.keyColumns];
const TEXT_COLUMNS = ['revision', 'url', 'message', 'sender', 'reports'];
const TIME_COLUMNS = ['at', 'received_at'];
const COLUMNS = [...KEY_COLUMNS, ...TEXT_COLUMNS, ...TIME_COLUMNS];

const UPDATE = `update target_states
  set ${[
    ...TEXT_COLUMNS.map(name => `${name} = later.${name}`),
    ...TIME_COLUMNS.map(name => `${name} = cast(later.${name} as bigint)`),
  ].join(', ')}
  from ?
  where ${KEY_COLUMNS.map(it => `target_states.${it} = later.${it}`).join(
    ' and ',
  )}
    and target_states.at <= cast(later.at as bigint)`;

/** Returns the state of a target after an event that repeats it. */
export function repeatedState(
  state: TargetState,
  { revision, at, receivedAt, url, message, sender }: PendingEvent,
): TargetState {
  const fields = { revision, at, receivedAt, url, message, sender };
  const reports = state.reports?.map(report =>
    report.revision === state.revision ? { ...report, ...fields } : report,
  );
  return { ...state, ...fields, reports };
}

/**
 * Settles reports and updates their targets, without a pass. That changes no
 * decision, so the revisions of the pipelines stay the same.
 *
 * @returns false for each one whose pipeline has changed or is about to
 */
export async function saveRepeats(
  tx: Knex,
  repeats: Repeat[],
  now: Date,
): Promise<boolean[]> {
  const ids = repeats.map(({ report }) => report.pipelineId);
  const revisions = await touchIdlePipelines(tx, ids, now);
  const isValid = ({ report, revision }: Repeat) =>
    revisions.get(report.pipelineId) === revision;
  const valid = repeats.filter(isValid);
  await saveResolutions(
    tx,
    valid.map(({ report }) => ({ report, outcome: OUTCOME })),
    now,
  );
  await updateTargets(tx, valid);
  return repeats.map(isValid);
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
      .map(({ report: { pipelineId }, state }) => {
        const row: Row = { pipeline_id: pipelineId, ...targets.toRow(state) };
        const key = JSON.stringify(KEY_COLUMNS.map(name => row[name]));
        return [key, COLUMNS.map(name => row[name]?.toString() ?? null)];
      }),
  );
  if (newest.size > 0) {
    const rows = tableOfRows(tx, 'later', COLUMNS, [...newest.values()]);
    await tx.raw(UPDATE, [rows]);
  }
}
