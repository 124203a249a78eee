import { Button } from '@backstage/ui';
import { useApi } from '@backstage/core-plugin-api';
import {
  StageRunDetails,
  TaskPhase,
} from '@promotions/backstage-plugin-promotions-common';
import { ActionKind } from '@promotions/backstage-plugin-promotions-common/pages';
import { promotionsApiRef } from '../../api';
import { useAction } from '../../data/useAction';
import { useActionAnalytics } from '../../data/useActionAnalytics';
import { useTexts } from '../../texts/useTexts';
import { ActionError, ConfirmButton } from '../../ui';
import shared from '../../ui/shared.module.css';

const RERUNS = {
  verification: { kind: 'verifyAgain', label: 'stageRun.rerunVerification' },
  promotionTasks: { kind: 'rerunTasks', label: 'stageRun.rerunTasks' },
} as const;

/** Buttons to rerun a phase of a stage run or to abort it. */
export function RunActions(props: {
  run: StageRunDetails;
  /** The primary action of the stage. */
  primary?: ActionKind;
  onChanged(): void;
}) {
  const t = useTexts();
  const api = useApi(promotionsApiRef);
  const track = useActionAnalytics();
  const { run, primary, onChanged } = props;
  const { busy, error, run: act } = useAction();
  const rerun = async (phase: TaskPhase) => {
    if (await act(() => api.rerun(run.id, { phase }))) {
      onChanged();
    }
  };
  const { rerun: rerunnablePhases, abort } = run.permissions;
  if (rerunnablePhases.length === 0 && !abort) {
    return null;
  }
  return (
    <>
      <div className={shared.buttons}>
        {rerunnablePhases.map(phase => (
          <Button
            key={phase}
            size="small"
            variant={RERUNS[phase].kind === primary ? 'primary' : 'secondary'}
            isPending={busy}
            onPress={() => rerun(phase)}
          >
            {t(RERUNS[phase].label)}
          </Button>
        ))}
        {abort && (
          <ConfirmButton
            label={t('stageRun.abort')}
            size="small"
            title={t('stageRun.abortTitle', { stage: run.stage })}
            help={t('stageRun.abortHelp')}
            keep={t('stageRun.keep')}
            confirm={t('stageRun.abortConfirm')}
            failed={t('stageRun.failed')}
            act={async () => {
              await api.abortRun(run.id);
              track('abort', { pipelineId: run.pipeline.id, stage: run.stage });
            }}
            onDone={onChanged}
          />
        )}
      </div>
      <ActionError error={error} title={t('stageRun.failed')} />
    </>
  );
}
