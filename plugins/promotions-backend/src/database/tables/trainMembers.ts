import { TrainMembership } from '@promotions/backstage-plugin-promotions-common/internal';
import { flag, json, text } from './column';
import { Table } from './Table';

export const trainMembers = new Table<TrainMembership>({
  name: 'train_members',
  key: ['stage'],
  columns: {
    stage: text('stage'),
    trainId: text('train_id'),
    title: text('title'),
    freight: json('freight'),
    hasTurn: flag('has_turn'),
    isUndo: flag('is_undo'),
    expects: json('expects'),
  },
});
