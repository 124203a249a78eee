import { TargetState } from '@promotions/backstage-plugin-promotions-common';
import { flag, instant, json, text } from './column';
import { Table } from './Table';

export const targets = new Table<TargetState>({
  name: 'target_states',
  key: ['stage', 'target'],
  columns: {
    stage: text('stage'),
    target: text('target'),
    revision: text('revision'),
    phase: text('phase'),
    freight: text('freight_id'),
    value: text('value'),
    running: text('running_freight_id'),
    expected: text('expected_freight_id'),
    imageMatch: text('image_match'),
    unhealthySince: instant('unhealthy_since'),
    failedSince: instant('failed_since'),
    diagnosis: json('diagnosis'),
    drift: flag('drift'),
    at: instant('at'),
    receivedAt: instant('received_at'),
    url: text('url'),
    message: text('message'),
    sender: text('sender'),
    reports: json('reports'),
    firstSighting: flag('first_sighting'),
    changes: json('changes'),
  },
});
