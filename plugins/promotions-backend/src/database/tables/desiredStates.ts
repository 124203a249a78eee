import { StoredDesiredState } from '@promotions/backstage-plugin-promotions-common/internal';
import { json, text } from './column';
import { Table } from './Table';

export const desiredStates = new Table<StoredDesiredState>({
  name: 'desired_states',
  key: ['stage', 'target', 'repository', 'branch'],
  columns: {
    stage: text('stage'),
    target: text('target', ''),
    repository: text('repository'),
    branch: text('branch'),
    commit: text('commit_hash'),
    fields: json('fields'),
    freight: json('freight'),
    value: text('value'),
    change: json('outside_change'),
    error: text('error'),
    outage: json('outage'),
    searchedCommit: text('searched_commit'),
    searchedPromotion: text('searched_promotion'),
    undeployed: json('undeployed'),
  },
});
