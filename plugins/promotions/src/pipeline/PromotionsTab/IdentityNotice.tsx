import { Alert, Flex } from '@backstage/ui';
import { useApi } from '@backstage/core-plugin-api';
import { PipelineSummary } from '@promotions/backstage-plugin-promotions-common';
import { promotionsApiRef } from '../../api';
import { usePolling } from '../../data/usePolling';
import { useTexts } from '../../texts/useTexts';
import { boardTexts } from '../../texts/board';
import { Problem, ReasonForm } from '../../ui';
import styles from './PromotionsTab.module.css';

const POLL_INTERVAL_MS = 15_000;

function hasLabel(
  kind: string,
): kind is keyof typeof boardTexts.tab.identity.kinds {
  return kind in boardTexts.tab.identity.kinds;
}

/** Asks whether an unconfirmed pipeline is new or continues an earlier one. */
export function IdentityNotice(props: {
  pipeline: PipelineSummary;
  onConfirmed(pipelineId: string): void;
}) {
  const t = useTexts();
  const api = useApi(promotionsApiRef);
  const { id } = props.pipeline;
  const { data, error, refresh } = usePolling({
    key: id,
    load: () => api.getPipelineIdentity(id),
    interval: POLL_INTERVAL_MS,
  });
  const confirm = (continues: string | null) => async (reason?: string) => {
    const confirmed = await api.confirmPipeline(id, { continues, reason });
    props.onConfirmed(confirmed.id);
  };
  return (
    <Alert
      role="status"
      status="warning"
      icon
      title={t('tab.identity.title')}
      description={
        <div className={styles.errors}>
          <p>{t('tab.identity.paused')}</p>
          {!data && error && <Problem error={error} onRetry={refresh} />}
          {data && (
            <ul>
              {data.predecessors.map(({ pipeline, shared, refusal }, index) => {
                const name = pipeline
                  ? t('tab.identity.name', {
                      name: pipeline.name,
                      entity: pipeline.entityRef,
                    })
                  : t('tab.identity.hidden');
                const kinds = shared
                  .filter(hasLabel)
                  .map(kind => t(`tab.identity.kinds.${kind}`));
                return (
                  <li key={pipeline?.id ?? index}>
                    <strong>{name}</strong>
                    <p>
                      {t('tab.identity.shared', { kinds: kinds.join(', ') })}
                    </p>
                    {refusal ??
                      (pipeline && (
                        <Flex>
                          <ReasonForm
                            label={t('tab.identity.continue')}
                            name={t('tab.identity.continueOf', { name })}
                            help={t('tab.identity.continueHelp')}
                            confirm={t('tab.identity.confirm')}
                            onSubmit={confirm(pipeline.id)}
                            onSettled={refresh}
                          />
                        </Flex>
                      ))}
                  </li>
                );
              })}
              <li>
                <strong>{t('tab.identity.new')}</strong>
                {data.refusal ?? (
                  <Flex>
                    <ReasonForm
                      label={t('tab.identity.asNew')}
                      name={t('tab.identity.asNew')}
                      help={t('tab.identity.asNewHelp')}
                      confirm={t('tab.identity.confirm')}
                      onSubmit={confirm(null)}
                      onSettled={refresh}
                    />
                  </Flex>
                )}
              </li>
            </ul>
          )}
        </div>
      }
    />
  );
}
