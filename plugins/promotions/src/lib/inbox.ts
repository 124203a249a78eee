import { InboxItem } from '@promotions/backstage-plugin-promotions-common';
import { ownDecision } from './approvals';
import { membersWithWarnings } from './freightSets';

export function inboxKey({ pipeline, stage, freight }: InboxItem): string {
  return `${pipeline.id} ${stage} ${freight.id}`;
}

/**
 * Whether approving needs more context than one line can show: several gates or
 * versions, a warning, an outdated plan, a step's instructions, or an earlier
 * decision of the user.
 */
export function needsReview(item: InboxItem, me: string): boolean {
  const { gates, decision } = item;
  const gate = decision.requirements.find(({ id }) => id === gates[0]);
  return (
    gates.length !== 1 ||
    item.with !== undefined ||
    membersWithWarnings(decision).length > 0 ||
    gate?.runningPlanChanges !== undefined ||
    gate?.details?.message !== undefined ||
    ownDecision(gate?.approval, me) !== undefined
  );
}
