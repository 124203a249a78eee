import { Wait } from '@promotions/backstage-plugin-promotions-common/internal';
import { text } from './column';
import { Table } from './Table';

export const waits = new Table<Wait>({
  name: 'waits',
  key: ['kind', 'key', 'stage', 'freight', 'gate'],
  columns: {
    kind: text('kind'),
    key: text('wait_key'),
    stage: text('stage'),
    freight: text('freight_id'),
    gate: text('gate'),
  },
  // Oldest first.
  order: ['id'],
});
