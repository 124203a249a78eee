import {
  CreatePromotionResponse,
  Decision,
} from '@promotions/backstage-plugin-promotions-common';
import { needsApproval } from '../../model/approvals';
import { DraftMove, rollsBack } from './draftMove';

/** The backend's answer to a dry run. */
export type DryRunAnswer = Partial<
  Pick<CreatePromotionResponse, 'decision' | 'effect' | 'steps' | 'overriders'>
>;

/** The state of the promote dialog. */
export type PromoteDialogState =
  | { kind: 'loading' }
  /** Submitting starts the promotion, or queues it behind the running one. */
  | { kind: 'ready'; decision: Decision; message?: string }
  /** Submitting leaves a request. `overriders` are notified if it needs an override. */
  | { kind: 'request'; decision: Decision; overriders?: string[] }
  /** A requirement is not met, and waiting does not meet it. */
  | { kind: 'blocked'; decision: Decision }
  /** The backend refuses it for another reason, such as a changed stage. */
  | { kind: 'refused'; decision: Decision; message: string }
  /** Submitting would change nothing, usually because the same promotion is open. */
  | { kind: 'existing'; decision: Decision; message: string };

export function toDialogState({
  decision,
  effect,
  overriders,
}: DryRunAnswer): PromoteDialogState {
  if (!decision) {
    return { kind: 'loading' };
  }
  if (effect?.kind === 'none') {
    return { kind: 'existing', decision, message: effect.message };
  }
  const isBlocked = decision.verdict === 'Blocked';
  if (effect?.kind === 'refuse') {
    return isBlocked
      ? { kind: 'blocked', decision }
      : { kind: 'refused', decision, message: effect.message };
  }
  if (overriders || decision.verdict === 'Waiting') {
    return { kind: 'request', decision, overriders };
  }
  return isBlocked
    ? { kind: 'blocked', decision }
    : {
        kind: 'ready',
        decision,
        // The button already says that it starts.
        message: effect?.kind === 'start' ? undefined : effect?.message,
      };
}

/** Whether the backend has answered that submitting would achieve nothing. */
export function hasNothingToSubmit({ kind }: PromoteDialogState): boolean {
  return kind === 'blocked' || kind === 'refused' || kind === 'existing';
}

/** Returns the verb of the dialog's title and of its submit button. */
export function chooseVerb(state: PromoteDialogState, move: DraftMove) {
  if (state.kind === 'request') {
    if (rollsBack(move)) {
      return 'requestRollback';
    }
    if (state.overriders) {
      return 'requestOverride';
    }
    return needsApproval(state.decision) ? 'requestApproval' : 'request';
  }
  if (rollsBack(move)) {
    return 'rollback';
  }
  return move.kind === 'keep' || move.kind === 'restore'
    ? move.kind
    : 'promote';
}
