import { Freeze, Policy } from '@promotions/backstage-plugin-promotions-common';
import { savePastFreeze } from './pastFreezes';
import { freezeState, policyState } from '../changeLog/rules';
import { Columns, flag, instant, json, number, text } from '../tables/column';
import { RuleTable } from './RuleTable';

const sharedColumns: Columns<
  Omit<Pick<Policy, keyof Policy & keyof Freeze>, 'source' | 'warnings'>
> = {
  id: text('id'),
  name: text('name'),
  entities: json('entities'),
  stages: json('stages'),
  labels: json('labels'),
  environments: json('environments'),
  createdBy: text('created_by'),
  createdAt: instant('created_at'),
  updatedBy: text('updated_by'),
  updatedAt: instant('updated_at'),
};

/** In evaluation order: by position, then by age. */
export const policies = new RuleTable<Policy>({
  kind: 'policy',
  name: 'policies',
  columns: {
    ...sharedColumns,
    description: text('description'),
    autoPromotion: flag('auto_promotion'),
    maxAutoChange: text('max_auto_change'),
    allowIdleUpstream: flag('allow_idle_upstream'),
    allowUnwatchedUpstream: flag('allow_unwatched_upstream'),
    autoRollback: flag('auto_rollback'),
    rollbackOn: json('rollback_on'),
    rollbackGracePeriod: number('rollback_grace_ms'),
    overwriteOutsideChanges: flag('overwrite_outside_changes'),
    gates: json('gates'),
    position: number('position'),
  },
  order: ['position', 'created_at'],
  direction: 'asc',
  stateOf: policyState,
});

export const freezes = new RuleTable<Freeze>({
  kind: 'freeze',
  name: 'freezes',
  columns: {
    ...sharedColumns,
    title: text('title'),
    reason: text('reason'),
    selection: json('selection'),
    windows: json('windows'),
  },
  order: ['created_at'],
  direction: 'desc',
  stateOf: freezeState,
  onReplaced: savePastFreeze,
});
