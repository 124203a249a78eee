import {
  hasDrift,
  stageBlockers,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { lastRollback } from '../../model/rollback';
import { useTexts } from '../../texts/useTexts';
import { StatusBadge } from '../../ui';
import { Message } from './Message';
import { CardPartProps } from './props';

/** Lists why the stage does not move, apart from a version's requirements. */
export function Blockers(
  props: Pick<CardPartProps, 'board' | 'stage' | 'isCompact'>,
) {
  const t = useTexts();
  const { board, stage, isCompact } = props;
  const isFirst = stage.requests.some(({ sources }) => sources.direct);
  // The rollback's notice already has this reason.
  const shown = !hasDrift(stage) && lastRollback(stage)?.reason;
  const holds = stage.holds.map(hold =>
    shown && hold.reason?.includes(shown)
      ? { ...hold, reason: undefined }
      : hold,
  );
  // The page's alerts give the details of what affects all stages.
  const blockers = stageBlockers(board, { ...stage, holds }).filter(
    ({ kind }) =>
      kind === 'allPaused'
        ? stage.autoPromotion.paused
        : kind !== 'origin' || isFirst,
  );
  return (
    <>
      {blockers.map(({ kind, summary }) => (
        <div key={summary} title={summary} data-testid="blocker">
          <StatusBadge
            tone={kind === 'origin' || kind === 'setup' ? 'warning' : 'waiting'}
            plain
          >
            {t(`stageCard.blocker.${kind}`)}
          </StatusBadge>
          {!isCompact && kind !== 'origin' && kind !== 'allPaused' && (
            <Message text={summary} />
          )}
        </div>
      ))}
    </>
  );
}
