import {
  Board,
  BoardStage,
} from '@promotions/backstage-plugin-promotions-common';
import { PromotionDraft } from '../../promotion/PromoteDialog';
import { LiveBoard } from '../board/useBoard';
import { StageDecisions } from '../board/useDecisions';
import { CurrentUser } from '../../model/approvals';
import { StagePanelView } from '../StagePanel/views';

export interface StageGraphProps {
  board: Board;
  live: LiveBoard;
  /** ID of the selected freight. */
  selected?: string;
  decisions: StageDecisions;

  /** Opens the dialog of an action. */
  onDraft(draft: PromotionDraft): void;
  /** Opens the panel, optionally with the history of a condition type. */
  onOpen(stage: string, view: StagePanelView, condition?: string): void;
  /** Called after an action that may have changed the board. */
  onChanged(): void;
}

export interface StageCardProps extends StageGraphProps {
  stage: BoardStage;
  /** Loaded only if the user can approve in some stage. */
  me: CurrentUser | undefined;
  /** Whether to use the short form, which makes no requests on its own. */
  isCompact: boolean;
}

export interface CardPartProps extends StageCardProps {
  /** Returns the display name for a freight ID. */
  nameOf(freight: string): string;
  /** Whether another button than Review is the card's primary one. */
  isReviewSecondary?: boolean;
}
