import { Freeze, Policy } from '@promotions/backstage-plugin-promotions-common';
import { TellStage } from '../../database/Store';

/** Who changed a rule, and when. */
interface By {
  actor: string;
  now: Date;
}

/**
 * Builds the stage timeline entries for a freeze that was created, changed or
 * ended.
 */
export function tellFreeze(
  freeze: Pick<Freeze, 'name' | 'reason'>,
  by: By,
): TellStage {
  return tellRule('freeze', freeze.name, freeze.reason, by);
}

/**
 * Builds the stage timeline entries for a policy that was created, changed or
 * deleted.
 */
export function tellPolicy(
  policy: Pick<Policy, 'name' | 'autoPromotion' | 'autoRollback' | 'gates'>,
  by: By,
): TellStage {
  return tellRule('policy', policy.name, meaningOf(policy), by);
}

function tellRule(
  what: 'freeze' | 'policy',
  name: string,
  meaning: string,
  { actor, now }: By,
): TellStage {
  return (stage, { was, is }) => {
    const entry = {
      at: now.toISOString(),
      actor,
      stage,
      data: { [what]: name },
    };
    const rule = `The ${what} ${name}`;
    if (!is) {
      return {
        ...entry,
        kind: `${what}.ended`,
        message: `${rule} no longer applies to ${stage}.`,
      };
    }
    return was
      ? {
          ...entry,
          kind: `${what}.changed`,
          message: `${rule} for ${stage} was changed: ${meaning}`,
        }
      : {
          ...entry,
          kind: `${what}.set`,
          message: `${rule} now applies to ${stage}: ${meaning}`,
        };
  };
}

/** Summarizes a policy's effect, as text that follows a colon. */
function meaningOf(
  policy: Pick<Policy, 'autoPromotion' | 'autoRollback' | 'gates'>,
): string {
  const parts = [
    ...switched('automatic promotion', policy.autoPromotion),
    ...switched('automatic rollback', policy.autoRollback),
    ...(policy.gates.length > 0
      ? [`mandatory gates: ${policy.gates.map(({ name }) => name).join(', ')}`]
      : []),
  ];
  return `${parts.join('; ')}.`;
}

function switched(what: string, on: boolean | undefined): string[] {
  return on === undefined ? [] : [`${what} is ${on ? 'on' : 'off'}`];
}
