import { Fragment, useState } from 'react';
import { useNavigate } from 'react-router-dom';
import { Button, ButtonLink } from '@backstage/ui';
import {
  BoardStage,
  PromotionDetails,
  StageRunDetails,
} from '@promotions/backstage-plugin-promotions-common';
import {
  StageAction,
  stageActions,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { useActionDraft } from '../PromoteDialog/useActionDraft';
import { usePermittedActions } from '../PromoteDialog/usePermittedActions';
import { usePipelineHref } from '../../navigation/usePipelineHref';
import { useRunHref } from '../../navigation/useRunHref';
import { CurrentStage } from './useCurrentStage';
import { useTexts } from '../../texts/useTexts';
import { useVersionIn } from '../../ui';
import { DraftDialog, PromotionDraft } from '../PromoteDialog';
import { RetryButton } from '../Retry';
import { RunActions } from '../StageRun';
import styles from './PromotionPage.module.css';

export interface NextActionsProps {
  promotion: PromotionDetails;
  /** The stage run that the promotion started, with its permissions. */
  run: StageRunDetails | undefined;
  now: CurrentStage;
  onChanged(): void;
}

/** The actions that open a dialog, with the texts of their buttons. */
const DRAFTS = {
  rollBack: 'action.rollback',
  keep: 'action.keep',
  restore: 'action.restore',
  promoteAgain: 'action.again',
} as const;

type DraftAction = StageAction & { kind: keyof typeof DRAFTS };

const isDraft = (action: StageAction): action is DraftAction =>
  action.kind in DRAFTS;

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
    stage?.lastPromotion?.id === promotion.id ||
    stage?.current.some(({ freight }) => promotion.freight.includes(freight));
  const offered = usePermittedActions(
    promotion.pipeline.id,
    stage,
    stage && isInStage ? stageActions(stage) : [],
  );
  const actions = offered.permitted;
  const primary = offered.primary?.kind;
  const isRetryPrimary = primary
    ? primary === 'retry'
    : promotion.phase !== 'Aborted';
  const buttons = [
    <Fragment key="repeat">
      <RetryButton
        promotion={promotion}
        knownFreight={promotion.freightDetails}
        variant={isRetryPrimary ? 'primary' : 'secondary'}
      />
      {props.run && (
        <RunActions run={props.run} primary={primary} onChanged={onChanged} />
      )}
    </Fragment>,
    stage && (
      <DraftButtons
        key="drafts"
        {...props}
        stage={stage}
        actions={actions}
        primary={offered.primary}
      />
    ),
  ];
  return (
    <div className={styles.actions}>
      {primary && primary in DRAFTS ? buttons.reverse() : buttons}
      {stageHref && (
        <ButtonLink size="small" variant="secondary" href={stageHref}>
          {t('release.openStage', { stage: promotion.stage })}
        </ButtonLink>
      )}
    </div>
  );
}

function DraftButtons(
  props: NextActionsProps & {
    stage: BoardStage;
    actions: StageAction[];
    primary?: StageAction;
  },
) {
  const t = useTexts();
  const navigate = useNavigate();
  const runHref = useRunHref();
  const { stage, actions } = props;
  const { freightById } = props.now;
  const nameOf = useVersionIn(stage, freightById);
  const draftOf = useActionDraft(stage, nameOf);
  const [draft, setDraft] = useState<PromotionDraft>();
  const freight = draft && freightById.get(draft.freight);
  return (
    <>
      {actions.filter(isDraft).map(action => (
        <Button
          key={action.kind}
          size="small"
          variant={action === props.primary ? 'primary' : 'secondary'}
          onPress={() => setDraft(draftOf(action))}
        >
          {t(DRAFTS[action.kind], {
            freight: action.freight.map(nameOf).join(', '),
          })}
        </Button>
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
