import {
  BoardStage,
  CreatePromotionResponse,
  Decision,
  Promotion,
  Requirement,
} from '@promotions/backstage-plugin-promotions-common';
import { isOpen } from '@promotions/backstage-plugin-promotions-common/pages';
import { jointRequirements } from '../../model/freightSets';
import { overrideOptions } from '../../model/overrides';

/** The purpose of the override. `promotion` is the open promotion of the same freight. */
export type OverridePurpose =
  /** The user may promote, so one request overrides and promotes. */
  | { kind: 'promote'; promotion?: Promotion }
  /** A freeze or a window blocks the merge of the running promotion. */
  | { kind: 'unblockMerge'; promotion: Promotion }
  /** Another user's request waits for the gates. */
  | { kind: 'unblockRequest'; promotion: Promotion }
  /** Nothing is requested yet. The override lasts until it expires. */
  | { kind: 'allowLater'; promotion?: undefined };

export function findPurpose(stage: BoardStage, ids: string[]): OverridePurpose {
  const isSame = (it: Promotion) => ids.every(id => it.freight.includes(id));
  const { promotion: running, queue, permissions, controlFlow } = stage;
  if (running?.progress?.mergeBlockers && isSame(running)) {
    return { kind: 'unblockMerge', promotion: running };
  }
  const promotion = queue.find(isSame);
  // A control flow stage has no steps. Freight passes it automatically.
  if (permissions.promote && !controlFlow) {
    return { kind: 'promote', promotion };
  }
  return promotion
    ? { kind: 'unblockRequest', promotion }
    : { kind: 'allowLater' };
}

/** The state of the break-glass dialog. */
export type BreakGlassState =
  | { kind: 'loading' }
  /** No override helps: the version is not available to the stage, or no gate is open. */
  | { kind: 'impossible'; availability: Requirement[]; choices: Requirement[] }
  | {
      kind: 'choosing';
      choices: Requirement[];
      /** The requirements that would still block it with the chosen overrides. */
      unmet: Requirement[];
      /** Why the backend would refuse it with the chosen overrides. */
      refusal?: string;
    };

/** @param preview - the dry run with the chosen overrides */
export function toBreakGlassState(
  purpose: OverridePurpose,
  decision: Decision | undefined,
  preview: CreatePromotionResponse | undefined,
): BreakGlassState {
  if (!decision) {
    return { kind: 'loading' };
  }
  const only =
    purpose.kind === 'unblockMerge'
      ? purpose.promotion.progress?.mergeBlockers
      : undefined;
  const { availability, choices } = overrideOptions(decision, only);
  if (availability.length > 0 || choices.length === 0) {
    return { kind: 'impossible', availability, choices };
  }
  const unmet = (preview ? jointRequirements(preview.decision) : []).filter(
    ({ status }) => status === 'Unmet',
  );
  const refusal =
    preview?.effect?.kind === 'refuse' ? preview.effect.message : undefined;
  return { kind: 'choosing', choices, unmet, refusal };
}

/**
 * Returns the gates to preselect. Approvals are among them only if nothing else
 * blocks, because the approvers may still approve.
 */
export function defaultOverrides(choices: Requirement[]): string[] {
  const open = choices.filter(isOpen);
  const others = open.filter(({ kind }) => kind !== 'approval');
  return (others.length > 0 ? others : open).map(({ id }) => id);
}
