import { RuleScope } from '@promotions/backstage-plugin-promotions-common';
import {
  compact,
  fromJson,
  fromOptionalJson,
  Millis,
  optional,
  toIso,
  toJson,
  toMillis,
  toOptionalIso,
  toOptionalJson,
  toOptionalMillis,
} from '../sql/rows';

/** Columns shared by policies and freezes. */
export interface RuleRow {
  id: string;
  name: string;
  entities: string | null;
  stages: string;
  labels: string;
  environments: string | null;
  created_by: string | null;
  created_at: Millis;
  updated_by: string | null;
  updated_at: Millis | null;
}

export const RULE_COLUMNS = [
  'id',
  'name',
  'entities',
  'stages',
  'labels',
  'environments',
  'created_by',
  'created_at',
  'updated_by',
  'updated_at',
] as const satisfies Array<keyof RuleRow>;

interface Rule extends RuleScope {
  id: string;
  name: string;
  source: 'configuration' | 'database';
  createdBy?: string;
  createdAt?: string;
  updatedBy?: string;
  updatedAt?: string;
}

export function toRule(row: RuleRow): Rule & { source: 'database' } {
  return compact({
    id: row.id,
    name: row.name,
    entities: fromOptionalJson<NonNullable<Rule['entities']>>(row.entities),
    stages: fromJson<string[]>(row.stages),
    labels: fromJson<Record<string, string>>(row.labels),
    environments: fromOptionalJson<string[]>(row.environments),
    source: 'database' as const,
    createdBy: optional(row.created_by),
    createdAt: toIso(row.created_at),
    updatedBy: optional(row.updated_by),
    updatedAt: toOptionalIso(row.updated_at),
  });
}

export function toRuleRow(rule: Rule): RuleRow {
  return {
    id: rule.id,
    name: rule.name,
    entities: toOptionalJson(rule.entities),
    stages: toJson(rule.stages),
    labels: toJson(rule.labels),
    environments: toOptionalJson(rule.environments),
    created_by: rule.createdBy ?? null,
    // Rules are ordered by age, so a missing timestamp throws.
    created_at: toMillis(rule.createdAt ?? ''),
    updated_by: rule.updatedBy ?? null,
    updated_at: toOptionalMillis(rule.updatedAt),
  };
}
