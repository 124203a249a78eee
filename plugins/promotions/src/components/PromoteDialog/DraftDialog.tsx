import {
  BoardStage,
  CreatePromotionResponse,
  FreightWithStatus,
} from '@promotions/backstage-plugin-promotions-common';
import { seenFreight, StageSnapshot } from '../../lib/seen';
import { BreakGlassDialog } from './BreakGlassDialog';
import { PromoteDialog } from './PromoteDialog';

/** A promotion that the user is preparing in a dialog. */
export interface PromotionDraft extends StageSnapshot {
  stage: string;
  freight: string;
  /** IDs of freight from other origins to promote with it. */
  with?: string[];
  breakGlass?: boolean;
  /** The reason entered so far. */
  reason?: string;
}

/** Shows the promote or the break-glass dialog for a draft. */
export function DraftDialog(props: {
  pipelineId: string;
  /** Named in the title, on pages that show several components. */
  component?: string;
  stage: BoardStage;
  freight: FreightWithStatus;
  freightById: ReadonlyMap<string, FreightWithStatus>;
  draft: PromotionDraft;
  onChange(draft: PromotionDraft): void;
  onClose(): void;
  /** `response` is undefined if gates were overridden without promoting. */
  onDone(response: CreatePromotionResponse | undefined): void;
}) {
  const { draft, onChange, component, ...given } = props;
  const { stage, freight, freightById } = given;
  const current = stage.current.find(({ origin }) => origin === freight.origin);
  const dialog = {
    ...given,
    with: draft.with,
    seen: seenFreight(stage, draft),
    current: current && freightById.get(current.freight),
  };
  return draft.breakGlass ? (
    <BreakGlassDialog {...dialog} reason={draft.reason} />
  ) : (
    <PromoteDialog
      {...dialog}
      component={component}
      onWith={ids => onChange({ ...draft, with: ids })}
      onBreakGlass={reason => onChange({ ...draft, breakGlass: true, reason })}
    />
  );
}
