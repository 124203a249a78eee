import {
  Board,
  BoardStage,
} from '@promotions/backstage-plugin-promotions-common';
import { StageView } from '../StagePanel';
import { LiveBoard } from '../../hooks/useBoard';
import { StageDecisions } from '../../hooks/useDecisions';

export interface StageGraphProps {
  board: Board;
  live: LiveBoard;
  /** ID of the selected freight. */
  selected?: string;
  decisions: StageDecisions;
  /** `others` defaults to the rest of the suggested set. */
  onPromote(stage: BoardStage, freight: string, others?: string[]): void;
  /** Rolls back immediately, without a dialog. */
  onRollback(stage: BoardStage, freight: string): void;
  onOpen(stage: string, view?: StageView): void;
}

export interface StageCardProps extends StageGraphProps {
  stage: BoardStage;
}
