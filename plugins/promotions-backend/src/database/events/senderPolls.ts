import { TargetReport } from '@promotions/backstage-plugin-promotions-common';
import { Knex } from 'knex';
import { tableOfRows } from '../sql/dialect';
import { fromOptionalJson, Millis, toIso } from '../sql/rows';
import { SenderPoll, LatestReport } from '../types';

interface SenderPollRow {
  sender: string;
  error: string | null;
  since: Millis;
}

interface ReportedRow {
  number: string;
  revision: string;
  phase: TargetReport['phase'];
  at: Millis;
  received_at: Millis;
  reports: string | null;
  sender: string | null;
  image_match: TargetReport['imageMatch'] | null;
  expected_freight_id: string | null;
  unhealthy_since: Millis | null;
  diagnosis: string | null;
}

/**
 * Stores the result of polling a sender's controller.
 *
 * @returns whether the result changed; true for only one of several concurrent
 * callers with the same result
 */
export async function saveSenderPoll(
  tx: Knex,
  sender: string,
  error: string | undefined,
  now: Date,
): Promise<boolean> {
  const changed = await tx<SenderPollRow>('asked_senders')
    .insert({ sender, error: error ?? null, since: now.getTime() })
    .onConflict('sender')
    .merge({
      error: tx.raw('excluded.error'),
      // A different error continues the same outage.
      since: tx.raw(
        'case when (asked_senders.error is null) = (excluded.error is null) then asked_senders.since else excluded.since end',
      ),
    })
    .whereRaw(
      "coalesce(asked_senders.error, '') <> coalesce(excluded.error, '')",
    )
    .returning('sender');
  return changed.length > 0;
}

/** Returns the latest result for every sender that was ever polled. */
export async function readSenderPolls(tx: Knex): Promise<SenderPoll[]> {
  const rows = await tx<SenderPollRow>('asked_senders').select('*');
  return rows.map(({ sender, error, since }) => ({
    sender,
    error: error ?? undefined,
    since: toIso(since),
  }));
}

/** Returns the latest report for each target, if any, in one query. */
export async function readTargetReports(
  tx: Knex,
  targets: Array<{ pipelineId: string; stage: string; target: string }>,
): Promise<Array<LatestReport | undefined>> {
  const requested = tableOfRows(
    tx,
    'asked',
    ['number', 'pipeline_id', 'stage', 'target'],
    targets.map(({ pipelineId, stage, target }, index) => [
      String(index),
      pipelineId,
      stage,
      target,
    ]),
  );
  const rows: ReportedRow[] = await tx
    .from(requested)
    .join('target_states as t', join =>
      join
        .on('t.pipeline_id', 'asked.pipeline_id')
        .on('t.stage', 'asked.stage')
        .on('t.target', 'asked.target'),
    )
    .select(
      'asked.number',
      't.revision',
      't.phase',
      't.at',
      't.received_at',
      't.reports',
      't.sender',
      't.image_match',
      't.unhealthy_since',
      't.diagnosis',
      't.expected_freight_id',
    );
  const reported = new Map(rows.map(row => [Number(row.number), row]));
  return targets.map((_, index) => {
    const row = reported.get(index);
    return (
      row && {
        revision: row.revision,
        phase: row.phase,
        at: toIso(row.at),
        receivedAt: toIso(row.received_at),
        reports: fromOptionalJson(row.reports),
        diagnosis: fromOptionalJson(row.diagnosis),
        sender: row.sender ?? undefined,
        imageMatch: row.image_match ?? undefined,
        unhealthySince: row.unhealthy_since
          ? toIso(row.unhealthy_since)
          : undefined,
        expected: row.expected_freight_id ?? undefined,
      }
    );
  });
}
