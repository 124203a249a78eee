import {
  ChangeLogEntry,
  Environment,
  Freeze,
  Policy,
  TemplateRollout,
  TemplateVersion,
} from '@promotions/backstage-plugin-promotions-common';
import { documentDifferences } from '@promotions/backstage-plugin-promotions-common/internal';
import { Knex } from 'knex';
import { parse } from 'yaml';
import { newId } from '../sql/ids';
import { addEntries, digestOf } from './entries';

const MAX_CHANGES = 500;
const MAX_VALUE_LENGTH = 10_000;

/** A policy, freeze, environment or template, as the change log compares it. */
export interface RuleState {
  kind: 'policy' | 'freeze' | 'environment' | 'template';
  name: string;
  /** Absent if the rule can affect all environments. */
  environments?: string[];
  definition: object;
}

/** Omits the fields that the author of a rule does not write. */
function definitionOf(rule: Policy | Freeze | Environment) {
  const { id, source, warnings, ...rest } = rule;
  const { createdBy, createdAt, updatedBy, updatedAt, ...definition } = rest;
  return definition;
}

export function policyState(policy: Policy): RuleState {
  // The configuration of a check can contain credentials.
  const gates = policy.gates.map(gate =>
    gate.kind === 'check'
      ? { ...gate, config: `hidden (${digestOf(gate.config).slice(0, 8)})` }
      : gate,
  );
  const { name, environments } = policy;
  const definition = { ...definitionOf(policy), gates };
  return { kind: 'policy', name, environments, definition };
}

export function freezeState(freeze: Freeze): RuleState {
  return {
    kind: 'freeze',
    name: freeze.name,
    environments: freeze.environments ?? freeze.selection?.environments,
    definition: definitionOf(freeze),
  };
}

export function environmentState(environment: Environment): RuleState {
  const { name } = environment;
  const definition = definitionOf(environment);
  return { kind: 'environment', name, environments: [name], definition };
}

export function templateState({
  name,
  document,
}: Pick<TemplateVersion, 'name' | 'document'>): RuleState {
  const definition = parse(document, { logLevel: 'error' });
  return { kind: 'template', name, definition };
}

export function rolloutState(
  name: string,
  rollout: TemplateRollout,
): RuleState {
  return { kind: 'template', name, definition: { rollout } };
}

/** Returns the values that differ, or undefined if none do. */
export function describeChange(
  before: object | undefined,
  after: object | undefined,
): Pick<ChangeLogEntry, 'outcome' | 'changes'> | undefined {
  const all = documentDifferences(before ?? {}, after ?? {}, MAX_VALUE_LENGTH);
  if (all.length === 0) {
    return undefined;
  }
  const rest = all.length - MAX_CHANGES;
  const changes =
    rest > 0
      ? [...all.slice(0, MAX_CHANGES), { path: `and ${rest} more` }]
      : all;
  if (before && after) {
    return { outcome: 'Changed', changes };
  }
  return { outcome: after ? 'Created' : 'Deleted', changes };
}

/**
 * Records the change of a rule, unless its definition is the same.
 *
 * @param fields - the actor, and other fields that replace the derived ones
 */
export async function recordRule(
  tx: Knex,
  { before, after }: { before?: RuleState; after?: RuleState },
  now: Date,
  fields: Partial<ChangeLogEntry>,
): Promise<void> {
  const states = [after, before].flatMap(state => state ?? []);
  const change = describeChange(before?.definition, after?.definition);
  if (change) {
    const [{ kind, name }] = states;
    const scopes = states.map(({ environments = [] }) => environments);
    const isGlobal = scopes.some(scope => scope.length === 0);
    const environments = isGlobal ? [] : [...new Set(scopes.flat())];
    const identity = { id: newId(now), at: now.toISOString(), kind, name };
    await addEntries(tx, [{ ...identity, environments, ...change, ...fields }]);
  }
}

/** Records a change that was made through the API. */
export function recordStoredRule<Rule>(
  tx: Knex,
  stateOf: (rule: Rule) => RuleState,
  changed: { before?: Rule; after?: Rule },
  { actor, now }: { actor?: string; now: Date },
): Promise<void> {
  const [before, after] = [changed.before, changed.after].map(rule =>
    rule ? stateOf(rule) : undefined,
  );
  return recordRule(tx, { before, after }, now, { actor });
}
