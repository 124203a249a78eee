import { Policy } from '@promotions/backstage-plugin-promotions-common';
import {
  formatList,
  StageRules,
} from '@promotions/backstage-plugin-promotions-common/internal';

const LABELS = { autoPromotion: 'promotion', autoRollback: 'rollback' };

/**
 * Warns of the settings of a policy that have no effect, because other policies take precedence.
 *
 * @param matched - the rules of each stage that the policy matches
 * @param minStages - the number of stages in which a setting must be overruled. Defaults to all,
 * because exceptions for single stages are common.
 */
export function overruledWarnings(
  policy: Policy,
  matched: StageRules[],
  minStages = matched.length,
): string[] {
  return (['autoPromotion', 'autoRollback'] as const).flatMap(setting => {
    const deciders = matched
      .flatMap(rules => rules[setting].policy ?? [])
      .filter(name => name !== policy.name);
    const count = deciders.length;
    if (policy[setting] === undefined || count < Math.max(minStages, 1)) {
      return [];
    }
    const where =
      count < matched.length ? ` in ${count} of ${matched.length} stages` : '';
    const names = formatList([...new Set(deciders)], 'or');
    return `No effect on automatic ${LABELS[setting]}${where}: policy ${names} decides.`;
  });
}
