import { useDecisions } from '../../hooks/useDecisions';
import { useTexts } from '../../hooks/useTexts';
import { interruptedPromotion } from '../../lib/arrival';
import { isDecisionFor } from '../../lib/freightSets';
import { skippedVersion } from '../../lib/rollback';
import { cardPlan } from '../../lib/cardPlan';
import { ArrivalLines } from './ArrivalLines';
import { FailedPromotion } from './FailedPromotion';
import { Message } from './Message';
import { NextVersion } from './NextVersion';
import { CardPartProps } from './props';
import { QueuedPromotion } from './QueuedPromotion';
import { Recovery } from './Recovery';
import { RequirementChecklist } from './RequirementChecklist';
import { RunningPromotion } from './RunningPromotion';
import { SkippedVersion } from './SkippedVersion';
import { StageFlags } from './StageFlags';
import styles from './StageCard.module.css';

const NOTES = {
  upToDate: 'stageCard.upToDate',
  nothing: 'action.nothing',
  checking: 'action.checking',
  current: 'action.current',
} as const;

/** The lower half of a card: what is promoted, has failed or is next. */
export function Upcoming(props: CardPartProps) {
  const t = useTexts();
  const { stage, live, selected, decisions, nameOf, isCompact } = props;
  const { freightById } = live;
  const plan = cardPlan({
    stage,
    freightById,
    selection: selected
      ? {
          decision: decisions.byStage.get(stage.name),
          checking: decisions.loading,
        }
      : undefined,
  });
  const { failed, next, rollback, restore } = plan;
  const queuedDecision = useQueuedDecision(props);
  const [queued] = stage.queue;
  const skipped = selected ? undefined : skippedVersion(stage, freightById);
  const isRecovering = rollback !== undefined || restore.length > 0;
  const isNextListed = next !== undefined && !next.isSecondary;
  const listed = [queuedDecision, isNextListed && next.decision];
  const flags = (
    <StageFlags
      stage={stage}
      listed={listed.flatMap(each => (each ? each.requirements : []))}
      note={
        plan.note && !(plan.note === 'upToDate' && skipped)
          ? t(NOTES[plan.note], { freight: selected ? nameOf(selected) : '' })
          : undefined
      }
    />
  );
  return (
    <div className={styles.upcoming} data-testid="upcoming">
      {stage.promotion && (
        <RunningPromotion
          promotion={stage.promotion}
          nameOf={nameOf}
          isCompact={isCompact}
        />
      )}
      {stage.asks?.map(decision => (
        <RequirementChecklist
          key={decision.requirements[0].id}
          {...props}
          decision={decision}
        />
      ))}
      {failed && (
        <FailedPromotion
          {...props}
          key={failed.id}
          promotion={failed}
          isSecondary={isRecovering}
        />
      )}
      {interruptedPromotion(stage) && (
        <ArrivalLines stage={stage} freightById={freightById} />
      )}
      {isRecovering && <Recovery {...props} {...plan} />}
      {queued && (
        <QueuedPromotion
          {...props}
          promotion={queued}
          decision={queuedDecision}
        />
      )}
      {next && <NextVersion {...props} {...next} flags={flags} />}
      {stage.controlFlow && !next && (
        <Message text={stage.autoPromotion.message} />
      )}
      {skipped && <SkippedVersion freight={skipped} />}
      {!isNextListed && flags}
    </div>
  );
}

/**
 * Returns the current decision for the first queued promotion. It takes a
 * request only if the board suggests another version.
 */
function useQueuedDecision({ board, stage, isCompact }: CardPartProps) {
  const { suggestion, queue } = stage;
  const [queued] = queue;
  const isSuggested =
    queued && suggestion && isDecisionFor(suggestion, queued.freight);
  const { byStage } = useDecisions(
    board,
    isSuggested || isCompact ? undefined : queued,
  );
  return isSuggested ? suggestion : byStage.get(stage.name);
}
