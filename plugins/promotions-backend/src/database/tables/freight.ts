import { Freight } from '@promotions/backstage-plugin-promotions-common';
import { instant, json, number, text } from './column';
import { Table } from './Table';

export const freight = new Table<Freight>({
  name: 'freight',
  key: ['id'],
  columns: {
    id: text('id'),
    origin: text('origin'),
    via: text('via'),
    alias: text('alias'),
    artifacts: json('artifacts'),
    qualifier: text('qualifier'),
    metadata: json('metadata'),
    labels: json('labels'),
    createdAt: instant('created_at'),
    madeAt: instant('made_at'),
    createdBy: text('created_by'),
    colorIndex: number('color_index'),
    withdrawn: json('withdrawn'),
    missing: json('missing'),
  },
});
