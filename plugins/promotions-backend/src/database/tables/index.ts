import { approvals } from './approvals';
import { checks } from './checks';
import { conditions } from './conditions';
import { freight } from './freight';
import {
  clearings,
  liftedRejections,
  rejections,
  rollbackMarks,
  verifications,
} from './freightStatus';
import { holds } from './holds';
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

/**
 * What is said about stages. A snapshot has a list of the same name for each;
 * reading and writing them needs nothing but the description of the table.
 */
const FACTS = {
  approvals,
  checks,
  conditions,
  holds,
  overrides,
  taskAuthorizations,
};

/** Everything that a snapshot of a pipeline is stored as. */
export const TABLES = {
  ...FACTS,
  freight,
  stays,
  verifications,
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

type Tables = typeof TABLES;

export type TableName = keyof Tables;

export type ItemOf<Name extends TableName> = Tables[Name] extends Table<
  infer Item
>
  ? Item
  : never;

export type FactName = keyof typeof FACTS;

export const FACT_NAMES = Object.keys(FACTS) as FactName[];

/** The list of each fact. */
export type Facts = { [Name in FactName]: ItemOf<Name>[] };

/** What has changed, by table. */
export type TableChanges = {
  [Name in TableName]?: Changed<ItemOf<Name>>[];
};

export type { Changed } from './Table';
