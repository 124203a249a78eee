import { compareText } from '../lib/time/instant';
import { Approval, Wait } from '../model';
import { describeRejections } from '../rules/gates/approval/message';
import { APPROVAL_OBSTACLES } from '../rules/gates/approval/obstacle';

/** In a pass, `since` is the time of that pass. Otherwise it is unknown. */
export type DatedWait = Wait & { since?: string };

/** An approval that was rejected, or that too few users can give. */
export interface BlockedApproval extends Pick<
  DatedWait,
  'freight' | 'gate' | 'since'
> {
  state: (typeof APPROVAL_OBSTACLES)[number];
  message?: string;
}

/** Splits the waits of a stage by whether its approvers can end them. */
export function approvalFacts(waits: DatedWait[], decisions: Approval[]) {
  const awaitingApproval: string[] = [];
  const blockedApprovals: BlockedApproval[] = [];
  // The wait for an override has no gate.
  const atGates = waits.filter(it => it.kind === 'approval' && it.gate);
  for (const { key, freight, gate, since } of atGates) {
    const state = APPROVAL_OBSTACLES.find(it => it === key);
    const rejections = decisions
      .filter(it => it.freight === freight && it.gate === gate)
      .filter(({ decision }) => decision === 'reject')
      .sort((a, b) => compareText(a.at, b.at));
    if (!state) {
      awaitingApproval.push(freight);
    } else if (state === 'rejected' && rejections.length > 0) {
      const message = describeRejections(rejections);
      const [{ at }] = rejections;
      blockedApprovals.push({ freight, gate, state, since: at, message });
    } else {
      blockedApprovals.push({ freight, gate, state, since });
    }
  }
  return { awaitingApproval, blockedApprovals };
}
