import { Condition } from '@promotions/backstage-plugin-promotions-common';
import { instant, json, text } from './column';
import { Table } from './Table';

/** The `target` value of a condition that applies to the whole stage. */
export const WHOLE_STAGE = '';

export const conditions = new Table<Condition>({
  name: 'conditions',
  key: ['stage', 'target', 'type'],
  columns: {
    type: text('type'),
    stage: text('stage'),
    target: text('target', WHOLE_STAGE),
    status: text('status'),
    reason: text('reason'),
    message: text('message'),
    lastKnownStatus: text('last_known_status'),
    diagnosis: json('diagnosis'),
    workloads: json('workloads'),
    healthyUntil: instant('healthy_until'),
    downSince: instant('down_since'),
    unhealthySince: instant('unhealthy_since'),
    source: text('source'),
    url: text('url'),
    freight: text('freight_id'),
    observedAt: instant('observed_at'),
    lastTransitionAt: instant('last_transition_at'),
    expiresAt: instant('expires_at'),
  },
});
