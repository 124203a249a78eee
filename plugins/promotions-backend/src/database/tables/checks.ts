import { CheckAnswer } from '@promotions/backstage-plugin-promotions-common/internal';
import { instant, json, number, text } from './column';
import { Table } from './Table';

export const checks = new Table<CheckAnswer>({
  name: 'check_answers',
  key: ['freight', 'stage', 'gate'],
  columns: {
    stage: text('stage'),
    freight: text('freight_id'),
    gate: text('gate'),
    fingerprint: text('fingerprint'),
    answer: json('answer'),
    unansweredSince: instant('unanswered_since'),
    error: text('error'),
    failures: number('failures'),
    askAgainAt: instant('ask_again_at'),
  },
});
