import {
  Environment,
  Freeze,
  Policy,
} from '@promotions/backstage-plugin-promotions-common';
import { ParseGatesOptions } from '@promotions/backstage-plugin-promotions-common/internal';
import { ConfigError } from '@promotions/backstage-plugin-promotions-node/internal';
import {
  EnvironmentFields,
  FreezeFields,
  parseEnvironment,
  parseFreeze,
  Parsed,
  parsePolicy,
  PolicyFields,
} from '../../engine/administration/schemas';
import { Environments } from '../../outbound/environments/Environments';
import { isRestriction } from '../../outbound/environments/invalidRules';
import { describeUnknownEnvironments } from '../../outbound/environments/unknownNames';

export function configuredPolicies(
  values: unknown[],
  registry: ParseGatesOptions['registry'],
): Policy[] {
  return values.map((value, position) => ({
    ...orThrow<PolicyFields>(
      parsePolicy(value, {
        registry,
        path: `promotions.policies[${position}]`,
      }),
    ),
    ...configured(value),
    position,
  }));
}

/**
 * Parses the policies under a misspelled or misplaced `policies` key. Skips
 * invalid entries, because the wrong key is already reported as an error.
 */
export function misplacedPolicies(
  values: unknown[],
  registry: ParseGatesOptions['registry'],
): Policy[] {
  return values.flatMap((value, position) => {
    const parsed = parsePolicy(value, { registry });
    return parsed.problems
      ? []
      : { ...parsed.value, ...configured(value), position };
  });
}

export function configuredFreezes(values: unknown[]): Freeze[] {
  return values.map((value, index) => ({
    ...orThrow<FreezeFields>(
      parseFreeze(value, `promotions.freezes[${index}]`),
    ),
    ...configured(value),
  }));
}

/**
 * Warns about policies that enable automatic changes by stage name or label,
 * which document authors control.
 */
export function policyWarnings(policies: readonly Policy[]): string[] {
  return policies
    .filter(
      ({ autoPromotion, autoRollback, environments, stages, labels }) =>
        (autoPromotion || autoRollback) &&
        environments === undefined &&
        (!stages.includes('*') || Object.keys(labels).length > 0),
    )
    .map(
      ({ name }) =>
        `Policy ${name} enables automatic changes in stages selected by name or label, which the authors of pipeline documents control. Declare promotions.environments and select stages with \`environments\`.`,
    );
}

/**
 * Warns about unknown environments in entries that grant something, where a wrong name only
 * grants less than intended. For rules that restrict, see `findInvalidRules`.
 */
export function environmentWarnings(
  config: { policies: readonly Policy[] } & Record<
    'grants' | 'chat',
    ReadonlyArray<{ name: string; environments?: string[] }>
  >,
  environments: Environments,
): string[] {
  const { grants, chat } = config;
  const policies = config.policies.filter(policy => !isRestriction(policy));
  return Object.entries({ policies, grants, chat }).flatMap(([key, rules]) =>
    rules.flatMap(({ name, environments: names = [] }) =>
      describeUnknownEnvironments(environments, names).map(
        warning => `promotions.${key}: ${name}: ${warning}`,
      ),
    ),
  );
}

/** Parses the configured environments, ordered from least to most strict. */
export function configuredEnvironments(values: unknown[]): Environment[] {
  return values.map((value, position) => ({
    ...orThrow<EnvironmentFields>(
      parseEnvironment(value, `promotions.environments[${position}]`),
    ),
    ...configured(value),
    position,
  }));
}

function configured(value: unknown): Pick<Policy, 'id' | 'source'> {
  return {
    id: `config:${(value as { name: string }).name}`,
    source: 'configuration',
  };
}

function orThrow<T>({ value, problems }: Parsed<T>): T {
  if (problems) {
    throw new ConfigError(problems);
  }
  return value;
}
