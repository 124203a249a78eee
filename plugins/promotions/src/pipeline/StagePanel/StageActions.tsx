import { Button } from '@backstage/ui';
import { useApi } from '@backstage/core-plugin-api';
import {
  BoardStage,
  Decision,
} from '@promotions/backstage-plugin-promotions-common';
import {
  isOpen,
  mainOrigins,
} from '@promotions/backstage-plugin-promotions-common/pages';
import { promotionsApiRef } from '../../api';
import { useActionAnalytics } from '../../data/useActionAnalytics';
import { useTexts } from '../../texts/useTexts';
import { automationActions } from '../../model/automationActions';
import { canBreakGlass, overrideOptions } from '../../model/overrides';
import { Hint, ReasonForm, Section } from '../../ui';
import { Member } from '../../promotion/Decision';
import styles from './StagePanel.module.css';

export interface StageActionsProps {
  pipelineId: string;
  stage: BoardStage;
  decision: Decision | undefined;
  members: Member[];
  /** Display name of the whole set. */
  name: string;
  onChanged(): void;
  onBreakGlass(): void;
}

/** Actions to hold a stage and to clear, reject or force freight. */
export function StageActions(props: StageActionsProps) {
  const t = useTexts();
  const { stage, decision, members, name } = props;
  const { clear, reject, override } = stage.permissions;
  const origins = automationActions(stage).pause;
  const actions = decision && availableActions(stage, decision);
  const hasActions =
    origins.length > 0 ||
    members
      .map(member => availableActions(stage, member.decision))
      .some(own => (clear && own.clear) || (reject && own.reject)) ||
    (override && (actions?.breakGlass || actions?.isUnavailable));
  if (!hasActions) {
    return null;
  }
  return (
    <Section title={t('panel.manage')} level="h3">
      <div className={styles.manage}>
        {origins.map(origin => (
          <HoldForm key={origin} {...props} origin={origin} />
        ))}
        {members.map(member => (
          <FreightActions
            key={member.decision.freight}
            {...props}
            {...member}
          />
        ))}
        {override && actions?.breakGlass && (
          <Button
            size="small"
            variant="secondary"
            aria-label={t('panel.breakGlassOf', {
              stage: stage.name,
              freight: name,
            })}
            onPress={props.onBreakGlass}
          >
            {t('panel.breakGlass')}
          </Button>
        )}
        {override && actions?.isUnavailable && (
          <Hint>
            {t('dialog.availabilityTitle')}. {t('dialog.availability')}
          </Hint>
        )}
      </div>
    </Section>
  );
}

interface AvailableActions {
  clear: boolean;
  reject: boolean;
  breakGlass: boolean;
  /**
   * There are gates to override, but the availability requirements are not met.
   */
  isUnavailable: boolean;
}

function availableActions(
  stage: BoardStage,
  decision: Decision,
): AvailableActions {
  const open = decision.requirements.filter(isOpen);
  // A stage never takes freight from another origin.
  const reject = !open.some(
    ({ kind }) => kind === 'rejected' || kind === 'origin',
  );
  if (stage.external) {
    return { reject, clear: false, breakGlass: false, isUnavailable: false };
  }
  const { choices, availability } = overrideOptions(decision);
  return {
    clear: open.some(({ kind }) => kind === 'upstream' || kind === 'soak'),
    reject,
    breakGlass: canBreakGlass(decision),
    isUnavailable: choices.length > 0 && availability.length > 0,
  };
}

function FreightActions(props: StageActionsProps & Member) {
  const t = useTexts();
  const api = useApi(promotionsApiRef);
  const track = useActionAnalytics();
  const { pipelineId, stage, decision, name } = props;
  const actions = availableActions(stage, decision);
  const inSet = props.members.length > 1;
  const { clear, reject } = stage.permissions;
  const about = { stage: stage.name, freight: decision.freight };
  const names = { stage: stage.name, freight: name };
  // Resets the form when the freight or stage changes.
  const key = `${stage.name} ${decision.freight}`;
  return (
    <>
      {clear && actions.clear && (
        <ReasonForm
          key={`clear ${key}`}
          label={inSet ? t('panel.clearOf', names) : t('panel.clear')}
          name={t('panel.clearOf', names)}
          help={t('panel.clearHelp')}
          confirm={t('panel.clearConfirm')}
          onSubmit={reason =>
            api.clearFreight(pipelineId, { ...about, reason })
          }
          onSettled={props.onChanged}
        />
      )}
      {reject && actions.reject && (
        <ReasonForm
          key={`reject ${key}`}
          label={inSet ? t('panel.rejectOf', names) : t('panel.reject')}
          name={t('panel.rejectOf', names)}
          help={t('panel.rejectHelp')}
          confirm={t('panel.rejectConfirm')}
          required
          destructive
          onSubmit={async reason => {
            await api.rejectFreight(pipelineId, {
              ...about,
              reason: reason ?? '',
            });
            track('reject', { pipelineId, stage: about.stage });
          }}
          onSettled={props.onChanged}
        />
      )}
    </>
  );
}

function HoldForm(props: StageActionsProps & { origin: string }) {
  const t = useTexts();
  const api = useApi(promotionsApiRef);
  const { pipelineId, stage, origin } = props;
  const about = { stage: stage.name, origin };
  return (
    <ReasonForm
      label={
        mainOrigins(stage.requests).length > 1
          ? t('panel.holdOf', about)
          : t('panel.hold')
      }
      name={t('panel.holdOf', about)}
      help={t('panel.setHoldHelp')}
      confirm={t('panel.holdConfirm')}
      onSubmit={reason => api.setHold(pipelineId, { ...about, reason })}
      onSettled={props.onChanged}
    />
  );
}
