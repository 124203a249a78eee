import { ChangeReading } from '@promotions/backstage-plugin-promotions-common/internal';
import { instant, json, text } from './column';
import { Table } from './Table';

export const changeReadings = new Table<ChangeReading>({
  name: 'change_readings',
  key: ['stage'],
  columns: {
    stage: text('stage'),
    readAt: instant('read_at'),
    details: json('details'),
    error: text('error'),
  },
});
