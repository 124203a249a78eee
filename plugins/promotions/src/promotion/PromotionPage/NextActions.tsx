import { Fragment, useState } from 'react';
import { useNavigate } from 'react-router-dom';
import { ButtonLink } from '@backstage/ui';
import {
  BoardStage,
  Finding,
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
  /** The stage's first finding, if the page shows it. */
  finding?: Finding;
  onChanged(): void;
}

/** Recovery actions for a release, with the primary action of its stage's card. */
export function NextActions(props: NextActionsProps) {
  const t = useTexts();
  const pipelineHref = usePipelineHref();
  const { promotion, onChanged } = props;
  const { stage } = props.now;
  const stageHref = pipelineHref(promotion.pipeline, {
    stage: promotion.stage,
  });
  const isInStage =
    [stage?.promotion, stage?.lastPromotion].some(
      it => it?.id === promotion.id,
    ) ||
    stage?.current.some(({ freight }) => promotion.freight.includes(freight));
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
  const isRetryPrimary = props.finding
    ? own === 'retry'
    : promotion.phase !== 'Aborted';
  const buttons = [
    <Fragment key="repeat">
      <RetryButton
        promotion={promotion}
        knownFreight={promotion.freightDetails}
        variant={isRetryPrimary ? 'primary' : 'secondary'}
      />
      {props.run && (
        <RunActions run={props.run} primary={own} onChanged={onChanged} />
      )}
    </Fragment>,
    stage && (
      <StageButtons
        key="stage"
        {...props}
        stage={stage}
        actions={permitted.filter(it => !isOwn(it))}
        primary={primary}
      />
    ),
  ];
  return (
    <div className={styles.actions}>
      {primary && !own ? buttons.reverse() : buttons}
      {stageHref && (
        <ButtonLink size="small" variant="secondary" href={stageHref}>
          {t('release.openStage', { stage: promotion.stage })}
        </ButtonLink>
      )}
    </div>
  );
}

function StageButtons(
  props: NextActionsProps & {
    stage: BoardStage;
    actions: ButtonAction[];
    primary?: ButtonAction;
  },
) {
  const navigate = useNavigate();
  const runHref = useRunHref();
  const { stage, actions } = props;
  const { freightById } = props.now;
  const nameOf = useVersionIn(stage, freightById);
  const [draft, setDraft] = useState<PromotionDraft>();
  const freight = draft && freightById.get(draft.freight);
  return (
    <>
      {actions.map(action => (
        <FindingButton
          key={`${action.button} ${action.freight}`}
          omitsStage
          pipelineId={props.promotion.pipeline.id}
          stage={stage}
          action={action}
          isPrimary={action === props.primary}
          knownFreight={[...freightById.values()]}
          nameOf={nameOf}
          onDraft={setDraft}
          onChanged={props.onChanged}
        />
      ))}
      {draft && freight && (
        <DraftDialog
          pipelineId={props.promotion.pipeline.id}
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
            props.onChanged();
          }}
        />
      )}
    </>
  );
}
