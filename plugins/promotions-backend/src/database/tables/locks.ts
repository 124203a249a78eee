import { HeldLock } from '@promotions/backstage-plugin-promotions-common/internal';
import { instant, text } from './column';
import { Table } from './Table';

/** `entityRef` is joined from the pipeline row. */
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
