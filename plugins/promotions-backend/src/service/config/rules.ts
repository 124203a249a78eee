import { InputError } from '@backstage/errors';
import {
  Environment,
  Freeze,
  Policy,
} from '@promotions/backstage-plugin-promotions-common';
import { ParseGatesOptions } from '@promotions/backstage-plugin-promotions-common/engine';
import {
  EnvironmentFields,
  FreezeFields,
  parseEnvironment,
  parseFreeze,
  Parsed,
  parsePolicy,
  PolicyFields,
  sentenceOf,
} from '../../engine/administration/schemas';
import { environmentsNamedBy } from '../../outbound/environments/currentNames';
import { Environments } from '../../outbound/environments/Environments';
import { unknownEnvironmentWarnings } from '../../outbound/environments/unknownNames';

/** Policies of the configuration, as the engine has them. */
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

/** Freezes of the configuration, as the engine has them. */
export function configuredFreezes(values: unknown[]): Freeze[] {
  return values.map((value, index) => ({
    ...orThrow<FreezeFields>(
      parseFreeze(value, `promotions.freezes[${index}]`),
    ),
    ...configured(value),
  }));
}

/**
 * What administrators should know about policies that let stages be promoted to
 * by themselves: whoever writes a document chooses its names and labels.
 */
export function warnOfPolicies(policies: readonly Policy[]): string[] {
  return policies
    .filter(
      ({ autoPromotion, autoRollback, environments, stages, labels }) =>
        (autoPromotion || autoRollback) &&
        environments === undefined &&
        (!stages.includes('*') || Object.keys(labels).length > 0),
    )
    .map(
      ({ name }) =>
        `The policy ${name} allows automatic changes in stages that it selects by name or label. The authors of pipeline documents choose these. Declare promotions.environments, and select stages with \`environments\`.`,
    );
}

/** Warns about rules of the configuration that name an unknown environment. */
export function warnOfUnknownEnvironments(
  config: Record<
    'policies' | 'freezes' | 'grants' | 'chat',
    ReadonlyArray<{ name: string; environments?: string[] }>
  >,
  known: Environments,
): string[] {
  return (['policies', 'freezes', 'grants', 'chat'] as const).flatMap(key =>
    config[key].flatMap(rule =>
      unknownEnvironmentWarnings(known, environmentsNamedBy(rule)).map(
        warning => `promotions.${key}: ${rule.name}: ${warning}`,
      ),
    ),
  );
}

/** Environments of the configuration, the strictest last. */
export function configuredEnvironments(values: unknown[]): Environment[] {
  return values.map((value, position) => ({
    ...orThrow<EnvironmentFields>(
      parseEnvironment(value, `promotions.environments[${position}]`),
    ),
    ...configured(value),
    position,
  }));
}

/** @throws InputError for the key under which policies were before they could do more */
export function refuseFormerKey(formerPolicies: unknown): void {
  if (formerPolicies !== undefined) {
    throw new InputError(
      'The configuration is wrong: promotions.autoPromotion: no longer supported. Move each entry to promotions.policies, and write `autoPromotion: true` or `autoPromotion: false` instead of `enabled`',
    );
  }
}

function configured(value: unknown): Pick<Policy, 'id' | 'source'> {
  return {
    id: `config:${(value as { name: string }).name}`,
    source: 'configuration',
  };
}

function orThrow<T>({ value, problems }: Parsed<T>): T {
  if (problems) {
    throw new InputError(
      `The configuration is wrong: ${problems.map(sentenceOf).join('; ')}`,
    );
  }
  return value;
}
