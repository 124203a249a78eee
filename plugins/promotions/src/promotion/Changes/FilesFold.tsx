import { useState } from 'react';
import { Alert } from '@backstage/ui';
import { useApi } from '@backstage/core-plugin-api';
import { Preview } from '@promotions/backstage-plugin-promotions-common';
import { promotionsApiRef } from '../../api';
import { useAction } from '../../data/useAction';
import { useTexts } from '../../texts/useTexts';
import { errorKind } from '../../data/errorKind';
import { stepName } from '../Steps/stepProgress';
import { Fold, Hint, Loading, Sentence } from '../../ui';
import { FileList } from './FileList';
import { NotLoaded } from './NotLoaded';

type Step = Parameters<typeof stepName>[0];

export interface FilesFoldProps {
  pipelineId: string;
  stage: string;
  freight: string;
  /** IDs of the other freight in the set. */
  with?: string[];
  sourceHead?: boolean;
  /** The steps that would run, if available. */
  steps?: Step[];
}

/**
 * Previews the file changes of a promotion. The backend dry-runs the steps for
 * this, so the preview loads only when expanded.
 */
export function FilesFold(props: FilesFoldProps) {
  const t = useTexts();
  const api = useApi(promotionsApiRef);
  const { pipelineId, stage, freight } = props;
  const { busy, error, run } = useAction();
  const [preview, setPreview] = useState<Preview>();
  const load = () =>
    run(async () =>
      setPreview(
        await api.previewPromotion(pipelineId, {
          stage,
          freight,
          with: props.with,
          sourceHead: props.sourceHead || undefined,
        }),
      ),
    );
  return (
    <Fold title={t('files.title')} onOpen={() => preview ?? load()}>
      {busy && (
        <>
          <Hint>{t('files.loading')}</Hint>
          <Loading heights={[24, 24]} />
        </>
      )}
      {error && errorKind(error) === 'notAllowed' && (
        <Hint>{t('files.forbidden')}</Hint>
      )}
      {error && errorKind(error) !== 'notAllowed' && (
        <NotLoaded error={error} title={t('files.failed')} onRetry={load} />
      )}
      {preview && <Files preview={preview} steps={props.steps} />}
    </Fold>
  );
}

function Files(props: { preview: Preview; steps: Step[] | undefined }) {
  const t = useTexts();
  const { files, stoppedBefore, message } = props.preview;
  const step = props.steps?.find(({ id }) => id === stoppedBefore);
  return (
    <>
      {message && (
        <Alert
          status="warning"
          icon
          title={t(files.length > 0 ? 'files.incomplete' : 'files.unavailable')}
          description={<Sentence text={message} />}
        />
      )}
      {files.length === 0 && !message && <Hint>{t('files.none')}</Hint>}
      <FileList files={files} />
      {stoppedBefore && !message && (
        <Hint>
          {step
            ? t('files.stoppedBefore', { step: stepName(step) })
            : t('files.stopped')}
        </Hint>
      )}
    </>
  );
}
