import { CurrentFreight } from '@promotions/backstage-plugin-promotions-common';
import { flag, instant, json, text } from './column';
import { Table } from './Table';

/** Freight that is, or was, in a stage. */
export interface Stay extends CurrentFreight {
  /** It is what the stage runs, or let pass last, of its origin. */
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
  },
});
