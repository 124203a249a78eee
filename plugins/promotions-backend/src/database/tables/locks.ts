import { HeldLock } from '@promotions/backstage-plugin-promotions-common/engine';
import { instant, text } from './column';
import { Table } from './Table';

/** Whose it is, the row of the pipeline says. */
export const locks = new Table<Omit<HeldLock, 'entityRef'>>({
  name: 'held_locks',
  key: ['lock'],
  columns: {
    lock: text('lock'),
    pipelineId: text('pipeline_id'),
    stage: text('stage'),
    promotionId: text('promotion_id'),
    since: instant('since'),
  },
});
