import {
  isLiveRequest,
  findAbortForRollback,
} from '@promotions/backstage-plugin-promotions-common/pages';
import { buttonActions, hasKind } from '../../model/findings';
import { useTexts } from '../../texts/useTexts';
import { memberIds } from '../../model/freightSets';
import { requestedRollback, skippedVersion } from '../../model/rollback';
import { CardOffer } from '../board/nextOffer';
import { rankedRequests } from '../board/requests';
import { cardFindings } from '../board/cardFindings';
import { FindingLines } from './Findings';
import { DoNotShip } from './DoNotShip';
import { Message } from './Message';
import { NextVersion } from './NextVersion';
import { PromotionStatus } from './PromotionStatus';
import { CardPartProps } from './props';
import { QueuedPromotion } from './QueuedPromotion';
import { RequirementChecklist } from './RequirementChecklist';
import { CardActions } from './CardActions';
import { StageFlags } from './StageFlags';
import { useQueuedDecision } from './useQueuedDecision';
import styles from './StageCard.module.css';

const NOTES = {
  upToDate: 'stageCard.upToDate',
  nothing: 'action.nothing',
  checking: 'action.checking',
  current: 'action.current',
  external: 'stageCard.external',
} as const;

/** The lower half of a card: what is promoted, has failed or is next. */
export function Upcoming(props: CardPartProps & { offer: CardOffer }) {
  const t = useTexts();
  const { stage, live, selected, nameOf } = props;
  const { freightById } = live;
  const { next, note } = props.offer;
  const requests = rankedRequests(stage);
  const [queued] = requests;
  const queuedDecision = useQueuedDecision(props, queued);
  const skipped = selected ? undefined : skippedVersion(stage, freightById);
  // The menu can resume automation, and the panel has every action.
  const actions = buttonActions(stage).filter(
    it => it.button !== 'resume' || !(next?.action ?? queued),
  );
  const { lower } = cardFindings(stage);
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
  // Waiting does not help in these cases, so their action is shown from the start.
  const { text: advice } =
    findAbortForRollback(stage) ??
    lines.find(it => hasKind(it, 'unproven'))?.actions.at(0) ??
    {};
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
      {(stage.promotion || !isAboutSelection) && <PromotionStatus {...props} />}
      <FindingLines {...props} findings={lines} />
      {advice && !props.isCompact && <Message text={advice} isAdvice />}
      {stage.asks?.map(decision => (
        <RequirementChecklist
          key={decision.requirements[0].id}
          {...props}
          decision={decision}
        />
      ))}
      {!isAboutSelection && (
        <CardActions
          {...props}
          actions={actions}
          isRequestListed={queued && queued === requestedRollback(stage)}
        />
      )}
      {queued && (
        <QueuedPromotion
          {...props}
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
