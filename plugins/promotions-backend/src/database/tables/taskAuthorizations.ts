import { TaskAuthorization } from '@promotions/backstage-plugin-promotions-common';
import { json, text } from './column';
import { Table } from './Table';

export const taskAuthorizations = new Table<TaskAuthorization>({
  name: 'task_authorizations',
  key: ['stage', 'origin'],
  columns: {
    stage: text('stage'),
    origin: text('origin'),
    environment: text('environment'),
    freight: text('authorized_freight_id'),
    definition: json('definition'),
    inputs: json('inputs'),
  },
});
