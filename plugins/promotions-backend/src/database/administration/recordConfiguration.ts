import {
  Environment,
  Freeze,
  Policy,
  TemplateRollout,
  TemplateVersion,
} from '@promotions/backstage-plugin-promotions-common';
import { Knex } from 'knex';
import { fromOptionalJson, toJson } from '../sql/rows';
import { backfillRules } from './backfillRules';
import {
  environmentState,
  freezeState,
  policyState,
  recordRule,
  rolloutState,
  RuleState,
  templateState,
} from '../changeLog/rules';

/** The rules in the Backstage configuration. */
export interface Configuration {
  policies: readonly Policy[];
  freezes: readonly Freeze[];
  environments: readonly Environment[];
  versions: readonly TemplateVersion[];
  rollouts: ReadonlyMap<string, TemplateRollout>;
}

/**
 * Records how the configured rules differ from those at the previous startup of
 * any replica.
 */
export async function recordConfiguration(
  tx: Knex,
  configured: Configuration,
  now: Date,
): Promise<void> {
  const [stored] = await tx('change_log_configuration').forUpdate();
  const previous = fromOptionalJson<Record<string, RuleState>>(stored.rules);
  if (!previous) {
    await backfillRules(tx);
  }
  const current = statesOf(configured);
  for (const key of Object.keys({ ...previous, ...current })) {
    const change = { before: previous?.[key], after: current[key] };
    await recordRule(tx, change, now, {
      message: 'Defined in the Backstage configuration.',
      unknown: previous ? ['author'] : ['author', 'before'],
    });
  }
  await tx('change_log_configuration').update({ rules: toJson(current) });
}

function statesOf(configured: Configuration): Record<string, RuleState> {
  const rules = [
    ...configured.environments.map(environmentState),
    ...configured.policies.map(policyState),
    ...configured.freezes.map(freezeState),
    ...[...configured.rollouts].map(entry => rolloutState(...entry)),
  ];
  return Object.fromEntries([
    ...rules.map(state => [`${state.kind} ${state.name}`, state]),
    ...configured.versions.map(each => [
      `template ${each.name} ${each.version}`,
      templateState(each),
    ]),
  ]);
}
