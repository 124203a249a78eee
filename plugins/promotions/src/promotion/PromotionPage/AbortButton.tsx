import { useApi } from '@backstage/core-plugin-api';
import { promotionsApiRef } from '../../api';
import { useActionAnalytics } from '../../data/useActionAnalytics';
import { useTexts } from '../../texts/useTexts';
import { ConfirmButton } from '../../ui';

/** Button that aborts a promotion after confirmation. */
export function AbortButton(props: {
  promotionId: string;
  isRollback: boolean;
  size?: 'small';
  variant?: 'primary' | 'secondary';
  onAborted(): void;
}) {
  const t = useTexts();
  const api = useApi(promotionsApiRef);
  const track = useActionAnalytics();
  const labels = props.isRollback ? 'run.rollback' : 'run';
  return (
    <ConfirmButton
      size={props.size}
      variant={props.variant}
      label={t('run.abort')}
      title={t(`${labels}.abortTitle`)}
      help={t('run.abortHelp')}
      keep={t('run.keep')}
      confirm={t(`${labels}.abortConfirm`)}
      failed={t('run.abortFailed')}
      act={async () => {
        const { pipelineId, stage } = await api.abortPromotion(
          props.promotionId,
        );
        track('abort', { pipelineId, stage });
      }}
      onDone={props.onAborted}
    />
  );
}
