import {
  ChangeLogEntry,
  Environment,
  Freeze,
  Policy,
} from '@promotions/backstage-plugin-promotions-common';
import { Knex } from 'knex';
import { freezes, policies } from './rules';
import { fromJson } from '../sql/rows';
import { digestOf } from '../changeLog/entries';
import {
  environmentState,
  freezeState,
  policyState,
  recordRule,
  rolloutState,
  RuleState,
  templateState,
} from '../changeLog/rules';
import { listEnvironments } from '../tables/environments';

/** Identifies an old change, which the timelines of many stages also mention. */
export function oldRuleChangeId(kind: string, name: unknown, at: string) {
  return digestOf(kind, name, at);
}

/** Records the last change of each stored rule, and all template versions. */
export async function backfillRules(tx: Knex): Promise<void> {
  const record = async (
    rule: Policy | Freeze | Environment,
    after: RuleState,
  ) => {
    const at = rule.updatedAt ?? rule.createdAt!;
    const edit: Partial<ChangeLogEntry> =
      at === rule.createdAt ? {} : { outcome: 'Changed', unknown: ['before'] };
    await recordRule(tx, { after }, new Date(at), {
      id: oldRuleChangeId(after.kind, after.name, at),
      actor: rule.updatedBy ?? rule.createdBy,
      ...edit,
    });
  };
  for (const policy of await policies.all(tx)) {
    await record(policy, policyState(policy));
  }
  for (const freeze of await freezes.all(tx)) {
    await record(freeze, freezeState(freeze));
  }
  for (const environment of await listEnvironments(tx)) {
    await record(environment, environmentState(environment));
  }

  const latest = new Map<string, RuleState>();
  for (const row of await tx('template_versions').orderBy('version')) {
    const change = { before: latest.get(row.name), after: templateState(row) };
    await recordRule(tx, change, new Date(Number(row.published_at)), {
      actor: row.published_by,
    });
    latest.set(row.name, change.after);
  }
  for (const row of await tx('template_rollouts').whereNotNull('rollout')) {
    const [before, after] = [row.previous, row.rollout].map(json =>
      rolloutState(row.name, fromJson(json)),
    );
    await recordRule(tx, { before, after }, new Date(Number(row.changed_at)), {
      actor: row.changed_by,
    });
  }
}
