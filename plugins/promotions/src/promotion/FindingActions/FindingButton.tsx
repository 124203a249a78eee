import { useApi } from '@backstage/core-plugin-api';
import { ButtonLink } from '@backstage/ui';
import {
  BoardStage,
  Freight,
} from '@promotions/backstage-plugin-promotions-common';
import { promotionsApiRef } from '../../api';
import { useAction } from '../../data/useAction';
import { automationActions } from '../../model/automationActions';
import { ButtonAction } from '../../model/findings';
import { isRollbackPromotion } from '../../model/rollback';
import { findLeaving } from '../../model/serving';
import { useTexts } from '../../texts/useTexts';
import { ActionError } from '../../ui';
import { PromotionDraft } from '../PromoteDialog';
import { AbortButton } from '../Requests';
import { usePromotion } from '../PromotionPage/usePromotion';
import { ConfirmRequestButton } from '../RequestView/ConfirmRequestButton';
import { RetryButton } from '../Retry';
import { ActionButton } from './ActionButton';
import { RetractForm } from './RetractForm';
import { useActionDraft } from './useActionDraft';

interface Props {
  pipelineId: string;
  stage: BoardStage;
  action: ButtonAction;
  isPrimary: boolean;
  knownFreight: readonly Freight[];
  /** Set on a page about one stage, where the button need not name it. */
  omitsStage?: boolean;
  /** Whether to make no request until it is pressed. */
  isLazy?: boolean;
  nameOf(freight: string): string;
  onDraft(draft: PromotionDraft): void;
  onChanged(): void;
}

/** The button of an action that a finding advises. */
export function FindingButton(props: Props) {
  const t = useTexts();
  const api = useApi(promotionsApiRef);
  const { pipelineId, stage, action, nameOf, onChanged } = props;
  const { button, promotionId = '', runId = '' } = action;
  const draftOf = useActionDraft(stage, nameOf);
  const { error, run } = useAction();
  const variant = props.isPrimary ? 'primary' : 'secondary';
  if (button === 'retry') {
    return <Retry {...props} variant={variant} />;
  }
  if (button === 'abort') {
    return (
      <AbortButton
        size="small"
        variant={variant}
        promotion={{ id: promotionId, phase: 'Running' }}
        isRollback={isRollbackPromotion(stage.promotion)}
        onDone={onChanged}
      />
    );
  }
  if (button === 'startAnyway') {
    return stage.promotion ? (
      <ConfirmRequestButton promotion={stage.promotion} onDone={onChanged} />
    ) : null;
  }
  if (button === 'merge') {
    return (
      <ButtonLink
        size="small"
        variant={variant}
        href={action.url}
        target="_blank"
      >
        {t('action.merge')}
      </ButtonLink>
    );
  }
  if (button === 'retract') {
    const [freight] = action.freight;
    const names = { freight: nameOf(freight), stage: stage.name };
    return (
      <RetractForm
        pipelineId={pipelineId}
        freight={freight}
        label={t('freight.retractOf', { freight: names.freight })}
        name={t('action.retractIn', names)}
        isPrimary={props.isPrimary}
        onSettled={onChanged}
      />
    );
  }
  const requests: Partial<Record<typeof button, () => Promise<unknown>>> = {
    verifyAgain: () => api.rerun(runId, { phase: 'verification' }),
    rerunTasks: () => api.rerun(runId, { phase: 'promotionTasks' }),
    resume: async () => {
      for (const origin of automationActions(stage).resume) {
        await api.liftHold(pipelineId, { stage: stage.name, origin });
      }
    },
  };
  const request = requests[button];
  const leaving =
    button === 'rollback' ? findLeaving(stage, action.freight) : [];
  const isLeaving = leaving.length > 0;
  return (
    <>
      <ActionButton
        kind={isLeaving ? 'rollbackFrom' : button}
        freight={(isLeaving ? leaving : action.freight).map(nameOf).join(', ')}
        stage={props.omitsStage ? undefined : stage.name}
        isSecondary={!props.isPrimary}
        onPress={() =>
          request
            ? run(request).then(onChanged)
            : props.onDraft(draftOf(action))
        }
      />
      <ActionError error={error} title={t('stageCard.actionFailed')} />
    </>
  );
}

/** The board has only the last promotion, and an earlier one can need the retry. */
function Retry(props: Props & { variant: 'primary' | 'secondary' }) {
  const { promotionId = '' } = props.action;
  const { lastPromotion } = props.stage;
  const isLast = lastPromotion?.id === promotionId;
  const { data } = usePromotion(promotionId, !isLast);
  const promotion = isLast ? lastPromotion : data;
  return promotion ? (
    <RetryButton {...props} promotion={promotion} onRetried={props.onChanged} />
  ) : null;
}
