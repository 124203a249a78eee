import { Incident } from '@promotions/backstage-plugin-promotions-common/internal';
import { instant, json, text } from './column';
import { Table } from './Table';

export const incidents = new Table<Incident>({
  name: 'incidents',
  key: ['stage', 'key'],
  columns: {
    stage: text('stage'),
    key: text('kind'),
    freight: json('freight'),
    release: text('release_key', ''),
    notified: json('notified'),
    denied: json('denied'),
    startedAt: instant('started_at'),
    endedAt: instant('ended_at'),
  },
});
