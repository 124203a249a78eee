import { useParams } from 'react-router-dom';
import { useApi } from '@backstage/core-plugin-api';
import { Container } from '@backstage/ui';
import { PromotionDetails } from '@promotions/backstage-plugin-promotions-common';
import { promotionsApiRef } from '../../api';
import { useFocusRecovery } from '../../navigation/useFocusRecovery';
import { usePromotion } from './usePromotion';
import { usePromotionChanges } from './usePromotionChanges';
import { useRevealLog } from './useRevealLog';
import { useRolledBackFreight } from './useRolledBackFreight';
import { useCurrentStage } from './useCurrentStage';
import { useStageRun } from '../StageRun/useStageRun';
import { useTexts } from '../../texts/useTexts';
import { releaseOf } from '../../model/release';
import { activeAnchor } from '../Steps/releaseFailure';
import { RequestView, useRequest } from '../RequestView';
import { RetryNotice } from '../Retry';
import { StageRunSection } from '../StageRun';
import { StepList } from '../Steps';
import { CommitList } from './CommitList';
import { CommittedFiles } from './CommittedFiles';
import { PromotionDecision } from './PromotionDecision';
import { PromotionFacts } from './PromotionFacts';
import { PromotionHead } from './PromotionHead';
import { ReleaseNotice } from './ReleaseNotice';
import { RollbackNotice } from './RollbackNotice';
import { ShippedVersions } from './ShippedVersions';
import { CardSection, LoadState, StaleAlert, themeClassName } from '../../ui';
import styles from './PromotionPage.module.css';

/** Live page of one release, with its progress, changes and decision. */
export function PromotionPage() {
  const { id = '' } = useParams();
  const promotion = usePromotion(id);
  const { data, refresh } = promotion;
  return (
    <Container className={themeClassName}>
      <LoadState of={promotion} heights={[72, 240, 160]} />
      {data && <Release key={id} promotion={data} refresh={refresh} />}
    </Container>
  );
}

function Release(props: { promotion: PromotionDetails; refresh(): void }) {
  const t = useTexts();
  const api = useApi(promotionsApiRef);
  const { promotion: data, refresh } = props;
  const focusRecovery = useFocusRecovery();
  const now = useCurrentStage(data.pipeline.id, data.stage);
  const run = useStageRun(data.run?.id);
  const rolledBack = useRolledBackFreight(data);
  const changes = usePromotionChanges(data);
  const isPending = data.phase === 'Pending';
  const isUndecided = isPending || Boolean(data.asks?.length);
  const request = useRequest(
    { pipelineId: data.pipeline.id, stage: data.stage, freight: data.freight },
    isUndecided,
  );
  // Loading the request fails if the stage was removed. The page then shows the
  // recorded decision.
  const hasView = isUndecided && !request.error;
  const isRequest = isPending && hasView;
  useRevealLog(activeAnchor(data));
  const changed = () => {
    refresh();
    run.refresh();
    request.refresh();
  };
  const failed = releaseOf(data, data.run).outcome.state === 'Failed';
  return (
    <div className={styles.page} {...focusRecovery}>
      <PromotionHead
        promotion={data}
        rolledBack={rolledBack}
        isTitleOnly={isRequest}
        onChanged={refresh}
      />
      <StaleAlert />
      <RollbackNotice promotion={data} from={rolledBack} />
      <RetryNotice promotion={data} />
      {!isRequest && (
        <ReleaseNotice
          promotion={data}
          run={run.data}
          now={now}
          isRollback={rolledBack.length > 0}
          onChanged={changed}
        />
      )}
      <div className={styles.columns}>
        <div className={styles.main}>
          {hasView && (
            <CardSection title={t('request.title')}>
              <LoadState of={request} heights={[48, 120, 120]} />
              {request.data && (
                <RequestView request={request.data} onChanged={changed} />
              )}
            </CardSection>
          )}
          <CardSection title={t('run.steps')}>
            <StepList
              anchored
              steps={data.steps}
              fileName={`promotion-${data.id}`}
              loadLog={query => api.getPromotionLog(data.id, query)}
            />
          </CardSection>
          {data.run && (
            <StageRunSection
              live={run}
              title={t('stageRun.title')}
              hideFailure={failed}
              onChanged={refresh}
            />
          )}
          {changes.data && (
            <CommittedFiles steps={data.steps} changes={changes.data} />
          )}
        </div>
        <div className={styles.side}>
          {!hasView && <ShippedVersions promotion={data} changes={changes} />}
          <CommitList steps={data.steps} />
          <CardSection title={t('run.details')}>
            <PromotionFacts promotion={data} now={now} />
          </CardSection>
          {!isRequest && <PromotionDecision promotion={data} />}
        </div>
      </div>
    </div>
  );
}
