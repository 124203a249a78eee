import { StageTask } from '@promotions/backstage-plugin-promotions-common';
import { flag, instant, json, number, text } from './column';
import { Table } from './Table';

export const tasks = new Table<StageTask>({
  name: 'tasks',
  key: ['id'],
  columns: {
    id: text('id'),
    runId: text('run_id'),
    stage: text('stage'),
    freight: text('freight_id'),
    promotionId: text('promotion_id'),
    phase: text('phase'),
    round: number('round'),
    position: number('position'),
    name: text('name'),
    title: text('title'),
    uses: json('uses'),
    blocking: flag('blocking'),
    state: text('state'),
    message: text('message'),
    cause: text('cause'),
    createdAt: instant('created_at'),
    startedAt: instant('started_at'),
    finishedAt: instant('finished_at'),
    abortRequestedBy: text('abort_requested_by'),
    readOnly: text('read_only'),
    measurements: json('measurements'),
  },
});
