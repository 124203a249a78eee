import { Alert } from '@backstage/ui';
import { useApi } from '@backstage/core-plugin-api';
import { BoardStage } from '@promotions/backstage-plugin-promotions-common';
import { findLikelyFailure } from '@promotions/backstage-plugin-promotions-common/pages';
import { promotionsApiRef } from '../../api';
import { usePolling } from '../../data/usePolling';
import { useTexts } from '../../texts/useTexts';
import { Hint, Sentence } from '../../ui';

/** Runs the preview of a request at once, so that its failure is known before an approval or a wait. */
export function PreviewWarning(props: {
  pipelineId: string;
  stage: BoardStage;
  /** IDs of the freight in the set. */
  freight: string[];
}) {
  const t = useTexts();
  const api = useApi(promotionsApiRef);
  const { pipelineId, stage, freight } = props;
  const { data, loading } = usePolling({
    key: [pipelineId, stage.name, ...freight].join(' '),
    load: async () =>
      (await findLikelyFailure(api, pipelineId, stage, freight)) ?? '',
  });
  if (loading) {
    return <Hint>{t('files.checking')}</Hint>;
  }
  return data ? (
    <Alert
      role="alert"
      status="danger"
      icon
      title={t('files.willFail')}
      description={<Sentence text={data} />}
    />
  ) : null;
}
