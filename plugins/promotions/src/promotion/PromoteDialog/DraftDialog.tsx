import {
  BoardStage,
  CreatePromotionResponse,
  FreightWithStatus,
} from '@promotions/backstage-plugin-promotions-common';
import {
  seenFreight,
  snapshotOf,
  StageSnapshot,
} from '../../model/stageSnapshot';
import { BreakGlassDialog } from './BreakGlassDialog';
import { PromoteDialog, PromoteDialogProps } from './PromoteDialog';
import { companionsIn } from '../../model/freightSets';

/** A promotion that the user is preparing in a dialog. */
export interface PromotionDraft extends StageSnapshot {
  stage: string;
  freight: string;
  /** IDs of freight from other origins to promote with it. */
  with?: string[];
  /** Set if the user chose Roll back. Otherwise, the versions decide. */
  isRollback?: boolean;
  breakGlass?: boolean;
  /** Switches to the break-glass dialog if the decision needs an override. */
  overridesIfNeeded?: boolean;
  /** The reason entered so far. */
  reason?: string;
}

/** Starts a draft, with the other members if the decision is for a set. */
export function promotionDraft(
  stage: BoardStage,
  freight: string,
  decision = stage.suggestion,
): PromotionDraft {
  return {
    stage: stage.name,
    freight,
    with: companionsIn(decision, freight),
    ...snapshotOf(stage),
  };
}

/** Shows the promote or the break-glass dialog for a draft. */
export function DraftDialog(props: {
  pipelineId: string;
  /** Named in the title, on pages that show several components. */
  component?: string;
  /** Replaces the submit button if the version is blocked. */
  blockedAction?: PromoteDialogProps['blockedAction'];
  stage: BoardStage;
  freight: FreightWithStatus;
  freightById: ReadonlyMap<string, FreightWithStatus>;
  draft: PromotionDraft;
  onChange(draft: PromotionDraft): void;
  onClose(): void;
  /** `response` is undefined if gates were overridden without promoting. */
  onDone(response: CreatePromotionResponse | undefined): void;
}) {
  const { draft, onChange, component, blockedAction, ...given } = props;
  const dialog = {
    ...given,
    with: draft.with,
    reason: draft.reason,
    isRollback: draft.isRollback,
    seen: seenFreight(props.stage, draft),
  };
  return draft.breakGlass ? (
    <BreakGlassDialog {...dialog} />
  ) : (
    <PromoteDialog
      {...dialog}
      component={component}
      blockedAction={blockedAction}
      overridesIfNeeded={draft.overridesIfNeeded}
      onWith={ids => onChange({ ...draft, with: ids })}
      onFreight={freight => onChange({ ...draft, freight })}
      onBreakGlass={reason => onChange({ ...draft, breakGlass: true, reason })}
    />
  );
}
