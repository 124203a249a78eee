import {
  Policy,
  PolicyPreview,
} from '@promotions/backstage-plugin-promotions-common';
import { StageRules } from '@promotions/backstage-plugin-promotions-common/engine';

type Outcome = NonNullable<PolicyPreview['settings']>[number];

/** One stage, with its rules before and after a change. */
export interface StageChange {
  before: StageRules;
  after: StageRules;
  isMatched: boolean;
  /** Whether its document allows only manual promotion. */
  isManual: boolean;
}

/** Counts the stages in which a policy's automation settings have each outcome. */
export class SettingOutcomes {
  readonly #outcomes = new Map<string, Outcome>();

  constructor(private readonly policy: Policy) {}

  add({ before, after, isMatched, isManual }: StageChange): void {
    for (const setting of ['autoPromotion', 'autoRollback'] as const) {
      const { enabled, policy } = after[setting];
      const isSet = isMatched && this.policy[setting] !== undefined;
      const isChanged = enabled !== before[setting].enabled;
      if (isManual && setting === 'autoPromotion') {
        if (isSet) {
          this.#count({ setting, enabled: false, outcome: 'manual' });
        }
      } else if (isChanged) {
        this.#count({ setting, enabled, outcome: 'changed' });
      } else if (isSet && policy === this.policy.name) {
        this.#count({ setting, enabled, outcome: 'unchanged' });
      } else if (isSet) {
        this.#count({ setting, enabled, outcome: 'overruled', policy });
      }
    }
  }

  result(): Outcome[] {
    return [...this.#outcomes.values()];
  }

  #count(outcome: Omit<Outcome, 'stages'>): void {
    const key = JSON.stringify(outcome);
    const stages = (this.#outcomes.get(key)?.stages ?? 0) + 1;
    this.#outcomes.set(key, { ...outcome, stages });
  }
}
