import { useApi } from '@backstage/core-plugin-api';
import { Promotion } from '@promotions/backstage-plugin-promotions-common';
import { promotionsApiRef } from '../../api';
import { useActionAnalytics } from '../../data/useActionAnalytics';
import { useTexts } from '../../texts/useTexts';
import { ConfirmButton } from '../../ui';

/**
 * Aborts a running promotion or withdraws a pending one, after confirmation. A
 * withdrawal fails if another user has let the promotion start meanwhile.
 */
export function AbortButton(props: {
  promotion: Pick<Promotion, 'id' | 'phase'>;
  /** Names a pending promotion in the dialog. */
  names?: { freight: string; stage: string };
  isRollback?: boolean;
  size?: 'small';
  variant?: 'primary' | 'secondary';
  onDone(): void;
}) {
  const t = useTexts();
  const api = useApi(promotionsApiRef);
  const track = useActionAnalytics();
  const { names, isRollback } = props;
  const { id, phase } = props.promotion;
  const isPending = phase === 'Pending';
  const action = isPending ? 'request.withdraw' : 'run.abort';
  const abort = isRollback ? 'run.rollback.abort' : 'run.abort';
  return (
    <ConfirmButton
      size={props.size}
      variant={props.variant}
      label={t(action)}
      title={
        isPending && names
          ? t('request.withdrawTitle', {
              request: t(
                isRollback ? 'request.rollback' : 'request.promotion',
                names,
              ),
            })
          : t(`${abort}Title`)
      }
      help={t(`${action}Help`)}
      keep={t(isPending ? 'request.keep' : 'run.keep')}
      confirm={t(`${isPending ? action : abort}Confirm`)}
      failed={t(`${action}Failed`)}
      act={async () => {
        const { pipelineId, stage } = await (isPending
          ? api.withdrawRequest(id)
          : api.abortPromotion(id));
        track('abort', { pipelineId, stage });
      }}
      onDone={props.onDone}
    />
  );
}
