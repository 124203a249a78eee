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
  // Omit Resume if the card has a next version's button or a request. It
  // remains available in the menu and in the panel.
  const actions = buttonActions(stage).filter(
    it => it.button !== 'resume' || !(next?.action ?? queued),
  );
  const { lower } = cardFindings(stage);
  // While the card shows a selected version, omit the findings' actions, which
  // concern another one.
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
  // Omit a `needsApproval` finding if a checklist on the card already shows
  // that approval.
  const lines = lower.filter(
    ({ kind, freight }) =>
      kind !== 'needsApproval' ||
      !checklists.some(it => it && memberIds(it).includes(freight[0])),
  );
  // Ordinary waiting shows no advice. In two cases waiting does not help, so
  // show it at once: a rollback that is queued behind a promotion, and an
  // `unproven` version.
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
