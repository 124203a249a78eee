import {
  Freeze,
  FreezeScope,
  Policy,
} from '@promotions/backstage-plugin-promotions-common';
import { isFreezeOver } from '@promotions/backstage-plugin-promotions-common/internal';
import { environmentsNamedBy } from './currentNames';
import { Environments } from './Environments';
import { describeUnknownEnvironments } from './unknownNames';

/** The rules that can restrict promotions. */
export interface Restrictions {
  policies: readonly Policy[];
  freezes: readonly Freeze[];
  /** The environments to which the owners of a component may not promote. */
  reservedEnvironments?: readonly string[];
  /** Errors about configuration keys that were probably meant to hold rules. */
  misspelledKeys?: readonly string[];
  /** The policies under such keys. */
  misplacedPolicies?: readonly Policy[];
}

/** A rule that was meant to restrict promotions, but cannot apply as it is written. */
export interface InvalidRule {
  /** Selects every stage that the rule may have been meant for. */
  scope: FreezeScope;
  /** The cause and the fix. */
  message: string;
}

const ALL_STAGES: FreezeScope = { stages: ['*'], labels: {} };

export function findInvalidRules(
  rules: Restrictions,
  environments: Environments,
  now: Date,
): InvalidRule[] {
  const { reservedEnvironments = [], misspelledKeys = [] } = rules;
  const check = (
    subject: string,
    rule: FreezeScope,
    names: readonly string[],
  ) =>
    describeUnknownEnvironments(environments, names).map(problem => {
      const isScopeKnown = rule.environments?.every(it =>
        environments.find(it),
      );
      return {
        scope: isScopeKnown ? rule : { ...rule, environments: undefined },
        message: `${subject} cannot apply. ${problem}`,
      };
    });
  const checkRule = (kind: string, key: string) => (rule: Policy | Freeze) => {
    const place =
      rule.source === 'configuration' ? ` in \`promotions.${key}\`` : '';
    const subject = `The ${kind} \`${rule.name}\`${place}`;
    return check(subject, rule, environmentsNamedBy(rule));
  };
  return [
    ...misspelledKeys.map(message => ({ scope: ALL_STAGES, message })),
    ...rules.policies
      .filter(isRestriction)
      .flatMap(checkRule('policy', 'policies')),
    ...rules.freezes
      .filter(freeze => !isFreezeOver(freeze, now))
      .flatMap(checkRule('freeze', 'freezes')),
    ...check(
      '`permission.promotions.reservedEnvironments`',
      ALL_STAGES,
      reservedEnvironments,
    ),
  ];
}

/** Lists the policies whose requirements a mistake keeps from some of their stages. */
export function listDetachedPolicies(
  { policies, misplacedPolicies = [] }: Restrictions,
  environments: Environments,
): Policy[] {
  return [
    ...policies.filter(policy =>
      policy.environments?.some(name => !environments.find(name)),
    ),
    ...misplacedPolicies,
  ].filter(({ gates }) => gates.length > 0);
}

/**
 * Whether ignoring the policy could allow more. One that turns automatic
 * promotion off, or limits it, may precede a policy that turns it on everywhere.
 */
export function isRestriction(policy: Policy): boolean {
  return (
    policy.gates.length > 0 ||
    policy.autoPromotion === false ||
    policy.maxAutoChange !== undefined
  );
}
