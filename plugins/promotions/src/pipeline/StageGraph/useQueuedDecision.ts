import { Promotion } from '@promotions/backstage-plugin-promotions-common';
import { isDecisionFor } from '../../model/freightSets';
import { requestedRollback } from '../../model/rollback';
import { useDecisions } from '../board/useDecisions';
import { CardPartProps } from './props';

/**
 * Returns the current decision for the first queued promotion. It takes a
 * request only if the board suggests another version.
 */
export function useQueuedDecision(
  { board, stage, isCompact }: CardPartProps,
  queued: Promotion | undefined,
) {
  const { suggestion, rollback } = stage;
  const isSuggested =
    queued && suggestion && isDecisionFor(suggestion, queued.freight);
  const { byStage } = useDecisions(
    board,
    isSuggested || isCompact ? undefined : queued,
  );
  const fallback =
    queued && queued === requestedRollback(stage) ? rollback : undefined;
  return isSuggested ? suggestion : (byStage.get(stage.name) ?? fallback);
}
