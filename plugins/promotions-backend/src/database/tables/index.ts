import { approvals } from './approvals';
import { changeReadings } from './changeReadings';
import { checks } from './checks';
import { conditions } from './conditions';
import { desiredStates } from './desiredStates';
import { freight } from './freight';
import {
  baselines,
  clearings,
  liftedRejections,
  rejections,
  rollbackMarks,
  verifications,
} from './freightStatus';
import { holds } from './holds';
import { incidents } from './incidents';
import { locks } from './locks';
import { overrides } from './overrides';
import { promotions } from './promotions';
import { runs } from './runs';
import { stays } from './stays';
import { Changed, Table } from './Table';
import { targets } from './targets';
import { taskAuthorizations } from './taskAuthorizations';
import { tasks } from './tasks';
import { waits } from './waits';
import { trainMembers } from './trainMembers';

/**
 * Facts about stages. Each has a snapshot list of the same name, and is read
 * and written generically from its table definition.
 */
const FACTS = {
  approvals,
  changeReadings,
  checks,
  conditions,
  desiredStates,
  holds,
  incidents,
  overrides,
  taskAuthorizations,
  trainMembers,
};

/** All tables that store a pipeline snapshot. */
export const TABLES = {
  ...FACTS,
  freight,
  stays,
  verifications,
  baselines,
  clearings,
  rejections,
  liftedRejections,
  rollbackMarks,
  runs,
  tasks,
  promotions,
  locks,
  targets,
  waits,
};

/** The tables that rename detection protects. */
export const RESTRICTION_TABLES = Object.values(TABLES).flatMap(
  ({ name, liftPermission }) =>
    liftPermission ? [{ name, liftPermission }] : [],
);

type Tables = typeof TABLES;

export type TableName = keyof Tables;

export type ItemOf<Name extends TableName> =
  Tables[Name] extends Table<infer Item> ? Item : never;

export type FactName = keyof typeof FACTS;

export const FACT_NAMES = Object.keys(FACTS) as FactName[];

export type Facts = { [Name in FactName]: ItemOf<Name>[] };

export type TableChanges = {
  [Name in TableName]?: Changed<ItemOf<Name>>[];
};

export type { Changed } from './Table';
