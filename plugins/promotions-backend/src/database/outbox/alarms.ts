import { NotificationSendOptions } from '@backstage/plugin-notifications-node';
import { Knex } from 'knex';
import { fromJson, toIso, toJson, toMillis } from '../sql/rows';
import { OutboxMessage } from '../types/outboxMessages';

/** The notification of a problem or a request, as one audience has received it. */
export interface Alarm {
  pipelineId: string;
  /** Empty if the problem belongs to no stage. */
  stage: string;
  /** The event that ends it. */
  end: string;
  audience: string;
  at: string;
  notification: NotificationSendOptions;
}

const keyOf = ({ pipelineId, audience, notification }: Alarm) => ({
  pipeline_id: pipelineId,
  audience,
  scope: notification.payload.scope,
});

/** Replaces an alarm of the same scope, as the inbox does. */
export async function saveAlarm(tx: Knex, alarm: Alarm): Promise<void> {
  await tx('alarms')
    .insert({
      ...keyOf(alarm),
      stage: alarm.stage,
      ends_with: alarm.end,
      raised_at: toMillis(alarm.at),
      notification: toJson(alarm.notification),
    })
    .onConflict(['pipeline_id', 'audience', 'scope'])
    .merge();
}

/** Lists the alarms of a pipeline, newest first. */
export async function listAlarms(
  tx: Knex,
  pipelineId: string,
): Promise<Alarm[]> {
  const rows = await tx('alarms')
    .where({ pipeline_id: pipelineId })
    .orderByRaw('raised_at desc, scope');
  return rows.map(row => ({
    pipelineId,
    stage: row.stage,
    end: row.ends_with,
    audience: row.audience,
    at: toIso(row.raised_at),
    notification: fromJson(row.notification),
  }));
}

/** Deletes an alarm, unless a later one of the same scope has replaced it. */
export async function deleteAlarm(tx: Knex, alarm: Alarm): Promise<void> {
  await tx('alarms')
    .where({ ...keyOf(alarm), raised_at: toMillis(alarm.at) })
    .delete();
}

/** Lists the notifications from before a time that are still to be sent. */
export async function listUnsent(
  tx: Knex,
  pipelineId: string,
  at: string,
): Promise<OutboxMessage[]> {
  const entries: string[] = await tx('outbox')
    .where({ pipeline_id: pipelineId, kind: 'notification' })
    .where('created_at', '<', toMillis(at))
    .pluck('entry');
  return entries.map(entry => fromJson(entry));
}
