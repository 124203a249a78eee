import { CurrentFreight } from '@promotions/backstage-plugin-promotions-common';
import { flag, instant, json, text } from './column';
import { Table } from './Table';

/** A period that freight spent, or is spending, in a stage. */
export interface Stay extends CurrentFreight {
  /** Whether it is the stage's current freight of its origin. */
  current: boolean;
  leftAt?: string;
}

export const stays = new Table<Stay>({
  name: 'stays',
  key: ['stage', 'freight'],
  columns: {
    stage: text('stage'),
    origin: text('origin'),
    freight: text('freight_id'),
    since: instant('since'),
    leftAt: instant('left_at'),
    current: flag('is_current'),
    promotionId: text('promotion_id'),
    healthChecks: json('health_checks'),
    adoptedFrom: json('adopted_from'),
    external: json('external'),
  },
});
