import { Button, ButtonLink } from '@backstage/ui';
import {
  Board,
  CreatePromotionResponse,
} from '@promotions/backstage-plugin-promotions-common';
import { isLiveRequest } from '@promotions/backstage-plugin-promotions-common/pages';
import { isRollbackPromotion } from '../../model/rollback';
import { useRunHref } from '../../navigation/useRunHref';
import { useTexts } from '../../texts/useTexts';
import { ActionAlert } from '../../ui';

/**
 * Confirms that a promotion was started or requested, or that gates were
 * overridden.
 */
export function PromotedAlert(props: {
  /** Undefined if gates were overridden without promoting. */
  response: CreatePromotionResponse | undefined;
  /**
   * Whether an override unblocked the promotion, regardless of who requested
   * it.
   */
  isOverridden?: boolean;
  stage: string;
  freight: string;
  onDismiss(): void;
}) {
  const t = useTexts();
  const runHref = useRunHref();
  const { response, stage, freight } = props;
  const href = response?.promotion && runHref(response.promotion.id);
  return (
    <ActionAlert
      role="status"
      status="info"
      icon
      title={t(promotedTextOf(response, props.isOverridden), {
        freight,
        stage,
      })}
      customActions={
        <>
          {href && (
            <ButtonLink size="small" variant="secondary" href={href}>
              {t(`${textsOf(response)}.followRun`)}
            </ButtonLink>
          )}
          <Button size="small" variant="tertiary" onPress={props.onDismiss}>
            {t('tab.dismiss')}
          </Button>
        </>
      }
    />
  );
}

function textsOf(response: CreatePromotionResponse | undefined) {
  return isRollbackPromotion(response?.promotion) ? 'tab.rollback' : 'tab';
}

/**
 * Whether the confirmation is no longer true.
 *
 * @param done - the response, and the board's revision when it arrived
 */
export function isOutdated(
  board: Board | undefined,
  {
    response,
    revision,
  }: { response?: CreatePromotionResponse; revision: number },
): boolean {
  const own = response?.promotion;
  if (!board || !own || wasAlreadyPromoted(response)) {
    return false;
  }
  const {
    promotion,
    queue = [],
    lastPromotion,
    run,
  } = board.stages.find(({ name }) => name === own.stage) ?? {};
  const pending = queue.find(({ id }) => id === own.id);
  if (pending) {
    return response.overriders
      ? pending.request?.state !== 'needsOverride'
      : !isLiveRequest(pending);
  }
  if (
    promotion?.id === own.id ||
    (run?.promotionId === own.id && run.state === 'Progressing')
  ) {
    return response.decision.verdict !== 'Eligible';
  }
  // The board does not list the promotion as open. That means it has ended only
  // if the board is newer than the response, or shows it as the last promotion.
  return board.pipeline.revision > revision || lastPromotion?.id === own.id;
}

/** Whether the same promotion had already succeeded before the request. */
function wasAlreadyPromoted(response: CreatePromotionResponse | undefined) {
  return (
    response?.outcome === 'existing' &&
    response.promotion?.phase === 'Succeeded'
  );
}

/** Returns the key of the message that confirms a promotion request. */
export function promotedTextOf(
  response: CreatePromotionResponse | undefined,
  isOverridden: boolean | undefined,
) {
  if (wasAlreadyPromoted(response)) {
    return 'tab.promotedBefore';
  }
  if (response?.overriders) {
    return 'tab.overrideRequested';
  }
  const texts = textsOf(response);
  const isChanged =
    isOverridden || (response?.effect?.kind ?? 'none') !== 'none';
  if (response?.outcome === 'existing' && !isChanged) {
    return `${texts}.promotedExisting` as const;
  }
  if (!response) {
    return 'tab.passedOver';
  }
  // The verdict distinguishes a waiting request from a started promotion.
  return response.decision.verdict === 'Waiting'
    ? (`${texts}.requested` as const)
    : (`${texts}.promoted` as const);
}
