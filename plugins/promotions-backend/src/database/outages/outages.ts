import {
  Condition,
  Pipeline,
} from '@promotions/backstage-plugin-promotions-common';
import { isMuted } from '@promotions/backstage-plugin-promotions-common/internal';
import { Knex } from 'knex';
import { resolutionAlert, writeOutbox } from '../outbox/outbox';
import { selectGeneratedMark } from '../tables/generatedMark';
import { isSubscribed } from '../pipelines/originNotes';
import { fromJson, fromOptionalJson, Millis } from '../sql/rows';
import { Alert } from '../types/outboxMessages';

/** A stage or an origin that cannot read a shared system. Times are in milliseconds. */
export interface OutageFact {
  system: string;
  pipelineId: string;
  /** Absent for an origin. */
  stage?: string;
  message: string;
  /** The outage did not affect it before this time. */
  since: number;
  /** When a poll last failed. Absent if polls store only changes. */
  confirmedAt?: number;
}

/** Lists the facts of the active pipelines that notify, ordered by pipeline for each source. */
export async function listOutageFacts(tx: Knex): Promise<OutageFact[]> {
  const active = (table: string, column: string) =>
    tx(`${table} as fact`)
      .join('pipelines as p', 'p.id', 'fact.pipeline_id')
      .whereNull('p.archived_at')
      .whereNotNull(`fact.${column}`)
      .orderBy('p.id')
      .select('p.id', `fact.${column}`);
  const ofStages = (table: string, column: string) =>
    active(table, column)
      .join('pipeline_stages as s', {
        's.pipeline_id': 'p.id',
        's.stage': 'fact.stage',
      })
      .select('s.stage');
  const conditions = await ofStages('conditions', 'diagnosis')
    .where('fact.diagnosis', 'like', '%"outage"%')
    .select(tx.raw(`${selectGeneratedMark(tx)} as mark`))
    .select('fact.message', 'fact.last_transition_at', 'fact.observed_at');
  const branches = await ofStages('desired_states', 'outage')
    .whereNotNull('fact.error')
    .select('fact.error');
  const origins = await active('subscriptions', 'outage')
    .whereNotNull('fact.error')
    .select('fact.error', 'fact.failing_since', 'fact.checked_at')
    .select('fact.origin', 'fact.position as index', 'p.document');
  return [
    ...conditions
      .filter(row => !isMuted({ generated: fromOptionalJson(row.mark) }))
      .map(row => ({
        system: fromJson<Condition['diagnosis']>(row.diagnosis)?.outage ?? '',
        pipelineId: row.id,
        stage: row.stage,
        message: row.message ?? '',
        since: Number(row.last_transition_at),
        confirmedAt: Number(row.observed_at),
      })),
    ...branches.map(row => {
      const { system, since } = fromJson<Record<string, string>>(row.outage);
      const { id: pipelineId, stage, error: message } = row;
      return { system, pipelineId, stage, message, since: Date.parse(since) };
    }),
    ...origins
      .filter(row => isSubscribed(fromJson<Pipeline>(row.document), row))
      .map(row => ({
        system: row.outage,
        pipelineId: row.id,
        message: row.error,
        since: Number(row.failing_since),
        confirmedAt: Number(row.checked_at),
      })),
  ].filter(fact => fact.system);
}

/**
 * Keeps one row for each system that is out, and deletes the others.
 *
 * @returns when each outage was first seen and last notified, by system
 */
export async function syncOutages(
  tx: Knex,
  systems: string[],
  now: Date,
): Promise<Map<string, { seenAt: number; notifiedAt?: number }>> {
  const rows = await tx('outages').select<
    Array<{
      name: string;
      seen_at: Millis;
      notified_at: Millis | null;
      pipeline_id: string | null;
    }>
  >('*');
  const stored = rows.map(row => row.name);
  for (const { name, pipeline_id: pipelineId } of rows.filter(
    it => !systems.includes(it.name),
  )) {
    const deleted = await tx('outages').where({ name }).delete();
    // Another replica may have been first.
    if (deleted > 0 && pipelineId) {
      const resolution = {
        stage: '',
        ends: [`outage/${name}`],
        message: `${name} no longer affects any pipeline.`,
      };
      await writeOutbox(
        tx,
        [
          {
            pipelineId,
            entries: [],
            alerts: [resolutionAlert(resolution, now)],
          },
        ],
        now,
      );
    }
  }
  for (const name of systems.filter(it => !stored.includes(it))) {
    await tx('outages')
      .insert({ name, seen_at: now.getTime() })
      .onConflict('name')
      .ignore();
  }
  return new Map(
    rows.map(({ name, seen_at: seenAt, notified_at: notifiedAt }) => [
      name,
      {
        seenAt: Number(seenAt),
        ...(notifiedAt && { notifiedAt: Number(notifiedAt) }),
      },
    ]),
  );
}

/** Writes the alert to the outbox, unless another replica has done so. */
export async function saveOutageAlert(
  tx: Knex,
  { system, pipelineId: first, since }: OutageFact,
  alert: Alert,
  now: Date,
): Promise<void> {
  const claimed = await tx('outages')
    .where({ name: system })
    .whereRaw('(notified_at is null or notified_at < ?)', [since])
    .update({
      notified_at: now.getTime(),
      pipeline_id: tx.raw('coalesce(pipeline_id, ?)', [first]),
    });
  if (claimed > 0) {
    // All alarms of an outage belong to one pipeline, so that they end together.
    const [pipelineId] = await tx('outages')
      .where({ name: system })
      .pluck('pipeline_id');
    await writeOutbox(tx, [{ pipelineId, entries: [], alerts: [alert] }], now);
  }
}
