import { StageRun } from '@promotions/backstage-plugin-promotions-common';
import { instant, json, number, text } from './column';
import { Table } from './Table';

export const runs = new Table<StageRun>({
  name: 'stage_runs',
  key: ['id'],
  columns: {
    id: text('id'),
    stage: text('stage'),
    freight: text('freight_id'),
    promotionId: text('promotion_id'),
    state: text('state'),
    deploy: text('deploy'),
    verification: text('verification'),
    promotionTasks: text('promotion_tasks'),
    round: number('round'),
    message: text('message'),
    startedAt: instant('started_at'),
    finishedAt: instant('finished_at'),
    firstSucceededAt: instant('first_succeeded_at'),
    lastFailedAt: instant('last_failed_at'),
    verifyingSince: instant('verifying_since'),
    redeployment: json('redeployment'),
    recovery: json('recovery'),
    abortedBy: text('aborted_by'),
    environment: text('environment'),
    progress: json('progress'),
    problem: json('problem'),
  },
});
