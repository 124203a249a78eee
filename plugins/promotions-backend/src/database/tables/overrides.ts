import { Override } from '@promotions/backstage-plugin-promotions-common';
import { instant, text } from './column';
import { Table } from './Table';

export const overrides = new Table<Override>({
  name: 'overrides',
  key: ['id'],
  columns: {
    id: text('id'),
    stage: text('stage'),
    freight: text('freight_id'),
    gate: text('gate'),
    fingerprint: text('fingerprint'),
    by: text('overridden_by'),
    reason: text('reason'),
    at: instant('overridden_at'),
    expiresAt: instant('expires_at'),
    promotionId: text('promotion_id'),
    plan: text('plan'),
  },
});
