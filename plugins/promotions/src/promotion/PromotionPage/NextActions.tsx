import { useState } from 'react';
import { useNavigate } from 'react-router-dom';
import { ButtonLink } from '@backstage/ui';
import {
  PromotionDetails,
  StageRunDetails,
} from '@promotions/backstage-plugin-promotions-common';
import { usePipelineHref } from '../../navigation/usePipelineHref';
import { useRunHref } from '../../navigation/useRunHref';
import { CurrentStage } from './useCurrentStage';
import { useTexts } from '../../texts/useTexts';
import { useVersionIn } from '../../ui';
import { DraftDialog, PromotionDraft } from '../PromoteDialog';
import { RetryButton } from '../Retry';
import { RunActions } from '../StageRun';
import { ButtonAction, buttonActions } from '../../model/findings';
import { FindingButton, usePermittedActions } from '../FindingActions';
import styles from './PromotionPage.module.css';

export interface NextActionsProps {
  promotion: PromotionDetails;
  /** The stage run that the promotion started, with its permissions. */
  run: StageRunDetails | undefined;
  now: CurrentStage;
  onChanged(): void;
}

/** Recovery actions for a release, with the primary action of its stage's card. */
export function NextActions(props: NextActionsProps & { hasFinding: boolean }) {
  const t = useTexts();
  const pipelineHref = usePipelineHref();
  const { promotion, onChanged } = props;
  const { stage, freightById } = props.now;
  const navigate = useNavigate();
  const runHref = useRunHref();
  const nameOf = useVersionIn(stage, freightById);
  const [draft, setDraft] = useState<PromotionDraft>();
  const freight = draft && freightById.get(draft.freight);
  const stageHref = pipelineHref(promotion.pipeline, {
    stage: promotion.stage,
  });
  const isInStage =
    [stage?.promotion, stage?.lastPromotion].some(
      it => it?.id === promotion.id,
    ) || stage?.current.some(it => promotion.freight.includes(it.freight));
  const { permitted, primary } = usePermittedActions(
    promotion.pipeline.id,
    stage,
    stage && isInStage ? buttonActions(stage) : [],
  );
  // The page has these buttons for its own release, whether advised or not.
  const isOwn = ({ button, promotionId, runId }: ButtonAction) =>
    button === 'retry' || button === 'abort'
      ? promotionId === promotion.id
      : (button === 'verifyAgain' || button === 'rerunTasks') &&
        runId === promotion.run?.id;
  const own = primary && isOwn(primary) ? primary.kind : undefined;
  const isRetryPrimary = props.hasFinding
    ? own === 'retry'
    : promotion.phase !== 'Aborted';
  const others =
    stage &&
    permitted
      .filter(it => !isOwn(it))
      .map(action => (
        <FindingButton
          key={`${action.button} ${action.freight}`}
          omitsStage
          pipelineId={promotion.pipeline.id}
          stage={stage}
          action={action}
          isPrimary={action === primary}
          knownFreight={[...freightById.values()]}
          nameOf={nameOf}
          onDraft={setDraft}
          onChanged={onChanged}
        />
      ));
  const areOthersFirst = primary && !own;
  return (
    <div className={styles.actions}>
      {areOthersFirst && others}
      <RetryButton
        promotion={promotion}
        knownFreight={promotion.freightDetails}
        variant={isRetryPrimary ? 'primary' : 'secondary'}
      />
      {props.run && (
        <RunActions run={props.run} primary={own} onChanged={onChanged} />
      )}
      {!areOthersFirst && others}
      {stageHref && (
        <ButtonLink size="small" variant="secondary" href={stageHref}>
          {t('release.openStage', { stage: promotion.stage })}
        </ButtonLink>
      )}
      {stage && draft && freight && (
        <DraftDialog
          pipelineId={promotion.pipeline.id}
          stage={stage}
          freight={freight}
          freightById={freightById}
          draft={draft}
          onChange={setDraft}
          onClose={() => setDraft(undefined)}
          onDone={response => {
            const href = response?.promotion && runHref(response.promotion.id);
            setDraft(undefined);
            if (href) {
              navigate(href);
            }
            onChanged();
          }}
        />
      )}
    </div>
  );
}
