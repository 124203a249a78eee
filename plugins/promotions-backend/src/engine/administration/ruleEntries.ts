import { Freeze, Policy } from '@promotions/backstage-plugin-promotions-common';
import { freezeLabel } from '@promotions/backstage-plugin-promotions-common/internal';
import { DescribeStage } from '../../database/Store';

/** Who changed a rule, and when. */
interface ChangeContext {
  actor: string;
  now: Date;
}

/**
 * Builds the stage timeline entries for a rule that was created, changed or
 * deleted.
 */
export function ruleEntries(
  label: 'freeze' | 'policy',
  { name, title }: Pick<Freeze, 'name' | 'title'>,
  summary: string,
  { actor, now }: ChangeContext,
): DescribeStage {
  return (stage, { was, is }) => {
    const entry = (change: 'set' | 'changed' | 'ended', effect: string) => ({
      at: now.toISOString(),
      actor,
      stage,
      message: `The ${label} ${freezeLabel({ name, title })} ${effect}`,
      ...(label === 'freeze'
        ? { kind: `freeze.${change}` as const, data: { freeze: name } }
        : { kind: `policy.${change}` as const, data: { policy: name } }),
    });
    if (!is) {
      return entry('ended', `no longer applies to ${stage}.`);
    }
    return was
      ? entry('changed', `for ${stage} was changed: ${summary}`)
      : entry('set', `now applies to ${stage}: ${summary}`);
  };
}

/** Summarizes a policy's effect, as text that follows a colon. */
export function summarizePolicy(policy: Policy): string {
  const parts = [
    ...describeSwitch('automatic promotion', policy.autoPromotion),
    ...(policy.maxAutoChange
      ? [`largest automatic change: ${policy.maxAutoChange}`]
      : []),
    ...describeSwitch(
      'promoting versions that have not run',
      policy.autoPromotion ? policy.allowIdleUpstream : undefined,
    ),
    ...describeSwitch(
      'promoting from unwatched stages',
      policy.autoPromotion ? policy.allowUnwatchedUpstream : undefined,
    ),
    ...describeSwitch('automatic rollback', policy.autoRollback),
    ...(policy.autoRollback && policy.rollbackOn
      ? [`rolls back on: ${policy.rollbackOn.join(', ')}`]
      : []),
    ...describeSwitch(
      'overwriting changes made outside Promotions',
      policy.overwriteOutsideChanges,
    ),
    ...(policy.gates.length > 0
      ? [
          `mandatory requirements: ${policy.gates
            .map(({ name }) => name)
            .join(', ')}`,
        ]
      : []),
  ];
  return `${parts.join('; ')}.`;
}

function describeSwitch(label: string, on: boolean | undefined): string[] {
  return on === undefined ? [] : [`${label} is ${on ? 'on' : 'off'}`];
}
