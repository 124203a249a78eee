import { CalendarStore } from '../../database/calendar/CalendarStore';
import { ruleWithCurrentNames } from '../../outbound/environments/currentNames';
import { Environments } from '../../outbound/environments/Environments';
import { PipelineAccess } from '../../engine/PipelineAccess';

export type Rules = Awaited<ReturnType<CalendarStore['rules']>>;

/**
 * Returns the configured and the stored rules, with current environment names.
 *
 * @param endedAfter - includes the freezes that were ended after this time
 */
export async function currentRules(
  store: CalendarStore,
  { configured }: Pick<PipelineAccess, 'configured'>,
  environments: Environments,
  endedAfter = Number.MAX_SAFE_INTEGER,
): Promise<Rules> {
  const { policies, freezes } = await store.rules(endedAfter);
  return {
    policies: [...configured.policies, ...policies].map(policy =>
      ruleWithCurrentNames(environments, policy),
    ),
    freezes: [...configured.freezes, ...freezes].map(freeze =>
      ruleWithCurrentNames(environments, freeze),
    ),
  };
}
