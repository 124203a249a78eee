import {
  findingsOf,
  isLiveRequest,
} from '@promotions/backstage-plugin-promotions-common/pages';
import { isCanaryAdvised } from '../../model/canaries';
import { buttonActions } from '../../model/findings';
import { memberIds } from '../../model/freightSets';
import { useOpenRequest } from '../../navigation/useOpenRequest';
import {
  ActionButton,
  FindingButton,
  usePermittedActions,
} from '../../promotion/FindingActions';
import { promotionDraft } from '../../promotion/PromoteDialog';
import { ReviewButton } from '../../promotion/Requests';
import { useTexts } from '../../texts/useTexts';
import { NextOffer } from '../board/nextOffer';
import { rankedRequests } from '../board/requests';
import { Obstacle } from './CardActions';
import { awaitsApproval, awaitsDecision } from './cardApprovals';
import { HelpLink } from './HelpLink';
import { CardPartProps } from './props';
import { useQueuedDecision } from './useQueuedDecision';
import styles from './StageCard.module.css';

/** The actions that the next version can fulfill. */
const NEEDS_RELEASE = ['releaseFixAndResume', 'completeVersion'];

/**
 * The one button of an incident: its first action, a review that waits for the
 * user, the fix that it advises, or else Investigate.
 */
export function IncidentButton(props: CardPartProps & { next?: NextOffer }) {
  const t = useTexts();
  const openRequest = useOpenRequest();
  const { board, stage, next, nameOf } = props;
  const { permitted, primary, deadEnd } = usePermittedActions(
    board.pipeline.id,
    stage,
    buttonActions(stage),
  );
  const review = useAwaitedReview(props);
  const advice = findingsOf(stage)[0].actions.at(0)?.kind ?? '';
  const investigate = () => props.onOpen(stage.name, 'now');
  const button =
    (primary && (
      <FindingButton
        {...props}
        pipelineId={board.pipeline.id}
        action={primary}
        isPrimary
        knownFreight={props.live.freight}
        isLazy={props.isCompact}
      />
    )) ||
    (review && (
      <ReviewButton
        variant="primary"
        freight={review.map(nameOf).join(', ')}
        stage={stage.name}
        onPress={() => openRequest(stage.name, review)}
      />
    )) ||
    (NEEDS_RELEASE.includes(advice) &&
      (next?.action === 'promote' || next?.action === 'request') && (
        <ActionButton
          kind={next.action}
          freight={memberIds(next.decision).map(nameOf).join(', ')}
          stage={stage.name}
          onPress={() =>
            props.onDraft(promotionDraft(stage, next.decision.freight))
          }
        />
      ));
  // A Rollout's button is rendered elsewhere, beside its traffic, but still
  // replaces Investigate.
  const hasButton =
    button ||
    (isCanaryAdvised(stage) && stage.permissions.promote && !props.isCompact);
  // Also offer to promote the version that already serves. It is never the
  // first advice, but it ends the incident.
  const promoteServing = permitted.find(
    it => it.kind === 'promoteServing' && it !== primary,
  );
  const blocked = deadEnd ?? (primary?.kind === 'rollBack' && stage.rollback);
  return (
    <>
      {blocked && <Obstacle stage={stage} decision={blocked} isBrief />}
      <div className={styles.inline}>
        {hasButton ? (
          button
        ) : (
          <ActionButton
            kind="investigate"
            freight=""
            stage={stage.name}
            onPress={investigate}
          />
        )}
        {promoteServing && (
          <FindingButton
            {...props}
            pipelineId={board.pipeline.id}
            action={promoteServing}
            isPrimary={false}
            knownFreight={props.live.freight}
          />
        )}
        {hasButton && (
          <button
            type="button"
            className={styles.textButton}
            aria-label={t('action.investigateIn', { stage: stage.name })}
            onClick={investigate}
          >
            {t('action.investigate')}
          </button>
        )}
        <HelpLink {...props} />
      </div>
    </>
  );
}

/** Returns the freight of the request or step that waits for the user's decision. */
function useAwaitedReview(props: CardPartProps): string[] | undefined {
  const { stage, me } = props;
  const request = rankedRequests(stage).find(isLiveRequest);
  const decision = useQueuedDecision(props, request);
  if (
    request &&
    (awaitsDecision(stage, request) ||
      (me && decision && awaitsApproval(stage, decision, me)))
  ) {
    return request.freight;
  }
  const asked = me && stage.asks?.find(it => awaitsApproval(stage, it, me));
  return asked && memberIds(asked);
}
