import { Promotion } from '@promotions/backstage-plugin-promotions-common';
import { isLiveRequest } from '@promotions/backstage-plugin-promotions-common/engine';
import { useDecisions } from '../board/useDecisions';
import { useTexts } from '../../texts/useTexts';
import { isDecisionFor, memberIds } from '../../model/freightSets';
import { requestedRollback, skippedVersion } from '../../model/rollback';
import { nextOffer } from '../board/nextOffer';
import { cardButtons, hasIncident, incidentPromotion } from '../board/incident';
import { rankedRequests, remedyRequests } from '../board/requests';
import { cardFindings } from '../board/cardFindings';
import { awaitsApproval, awaitsDecision } from './cardApprovals';
import { FindingLines } from './Findings';
import { DoNotShip } from './DoNotShip';
import { FurtherFindings } from './Incident';
import { Message } from './Message';
import { NextVersion } from './NextVersion';
import { PromotionStatus } from './PromotionStatus';
import { CardPartProps } from './props';
import { QueuedPromotion } from './QueuedPromotion';
import { RequirementChecklist } from './RequirementChecklist';
import { CardActions } from './CardActions';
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
  const { stage, live, selected, decisions, nameOf } = props;
  const { freightById } = live;
  const incident = hasIncident(stage);
  const offer = nextOffer({
    stage,
    freightById,
    selection: selected
      ? {
          decision: decisions.byStage.get(stage.name),
          checking: decisions.loading,
        }
      : undefined,
  });
  const { note } = offer;
  // In an incident, the next version waits in the menu.
  const next = incident && !selected ? undefined : offer.next;
  const requests = incident ? remedyRequests(stage) : rankedRequests(stage);
  const [queued] = requests;
  const queuedDecision = useQueuedDecision(props, queued);
  const skipped =
    selected || incident ? undefined : skippedVersion(stage, freightById);
  const actions = cardButtons(stage);
  const { lead, lower } = cardFindings(stage);
  // A selected version would compete with the actions for another one.
  const isAboutSelection = selected !== undefined && next !== undefined;
  const isRollbackListed =
    !isAboutSelection && actions.some(({ kind }) => kind === 'rollBack');
  const isNextListed = next !== undefined && !next.isSecondary;
  const listed = [
    queuedDecision,
    isNextListed && next.decision,
    isRollbackListed && stage.rollback,
  ];
  const checklists = [...(stage.asks ?? []), isNextListed && next.decision];
  // A checklist shows the missing approval.
  const lines = lower.filter(
    ({ kind, freight }) =>
      kind !== 'needsApproval' ||
      !checklists.some(it => it && memberIds(it).includes(freight[0])),
  );
  // An incident has one primary button: its first action, Review or Investigate.
  const isReviewSecondary = incident && actions.some(it => it.isFirst);
  const hasReview =
    (queued && isLiveRequest(queued) && awaitsDecision(stage, queued)) ||
    [queuedDecision, ...(stage.asks ?? [])].some(
      it => it && props.me && awaitsApproval(stage, it, props.me),
    );
  const part = { ...props, isReviewSecondary };
  const flags = (
    <StageFlags
      stage={stage}
      freight={
        isNextListed
          ? memberIds(next.decision)
          : (queued ?? stage.promotion)?.freight
      }
      listed={listed.flatMap(each => (each ? each.requirements : []))}
      note={
        note && !(note === 'upToDate' && skipped)
          ? t(NOTES[note], { freight: selected ? nameOf(selected) : '' })
          : undefined
      }
    />
  );
  return (
    <div className={styles.upcoming} data-testid="upcoming">
      {(stage.promotion || !isAboutSelection) &&
        (!incident || incidentPromotion(stage)) && (
          <PromotionStatus {...props} isBrief={Boolean(incident && lead)} />
        )}
      {!incident && <FindingLines {...props} findings={lines} />}
      {incident && !lead && <FurtherFindings {...props} />}
      {stage.asks?.map(decision => (
        <RequirementChecklist
          key={decision.requirements[0].id}
          {...part}
          decision={decision}
        />
      ))}
      {!isAboutSelection && (
        <CardActions
          {...props}
          actions={actions}
          onInvestigate={
            incident && (isReviewSecondary || !hasReview)
              ? () => props.onOpen(stage.name, 'now')
              : undefined
          }
          isRequestListed={queued && queued === requestedRollback(stage)}
        />
      )}
      {queued && (
        <QueuedPromotion
          {...part}
          promotion={queued}
          decision={queuedDecision}
        />
      )}
      {requests
        .filter(it => it !== queued && !isLiveRequest(it))
        .map(it => (
          <QueuedPromotion key={it.id} {...props} promotion={it} />
        ))}
      {next && <NextVersion {...props} {...next} flags={flags} />}
      {stage.controlFlow && !next && (
        <Message text={stage.autoPromotion.message} />
      )}
      {skipped && (
        <DoNotShip
          {...props}
          freight={skipped}
          name={nameOf(skipped.id)}
          isSkipped
        />
      )}
      {!isNextListed && flags}
    </div>
  );
}

/**
 * Returns the current decision for the first queued promotion. It takes a
 * request only if the board suggests another version.
 */
function useQueuedDecision(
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
  return isSuggested ? suggestion : byStage.get(stage.name) ?? fallback;
}
