import { useState } from 'react';
import { Button, ButtonLink, Select, Text } from '@backstage/ui';
import { errorApiRef, useApi } from '@backstage/core-plugin-api';
import { toError } from '@backstage/errors';
import { useEntity } from '@backstage/plugin-catalog-react';
import OpenInNewIcon from '@material-ui/icons/OpenInNew';
import RefreshIcon from '@material-ui/icons/Refresh';
import {
  Board,
  PipelineSummary,
  TEMPLATE_REF_PREFIX,
} from '@promotions/backstage-plugin-promotions-common';
import { promotionsApiRef } from '../../api';
import { useTexts } from '../../texts/useTexts';
import { isGenerated } from '../../model/generated';
import { pipelineTitle } from '../../model/pipelineTitle';
import { StatusBadge } from '../../ui';
import { CustomizeButton } from '../Generated';
import styles from './PromotionsTab.module.css';

export interface TabHeadProps {
  pipelines: PipelineSummary[];
  pipeline: PipelineSummary;
  board: Board | undefined;
  /** The YAML of a generated pipeline. */
  generatedDocument: string | undefined;
  onChoose(pipelineId: string): void;
  onRefreshed(): void;
}

/** Shows the pipeline selector, the document status and a refresh button. */
export function TabHead(props: TabHeadProps) {
  const t = useTexts();
  const { pipelines, pipeline, board } = props;
  const { document } = pipeline;
  const title = pipelineTitle(pipeline);
  const description = isGenerated(pipeline)
    ? t('generated.help')
    : pipeline.description;
  const { metadata } = useEntity().entity;
  const repeatsEntity = [metadata.name, metadata.title].some(
    name => name?.toLowerCase() === title.toLowerCase(),
  );
  return (
    <div className={styles.head}>
      <div className={styles.headText}>
        <div className={styles.titleLine}>
          {pipelines.length > 1 ? (
            <Select
              className={styles.choice}
              aria-label={t('tab.pipeline')}
              value={pipeline.id}
              onChange={key => props.onChoose(String(key))}
              options={pipelines.map(item => ({
                value: item.id,
                label: pipelineTitle(item),
              }))}
            />
          ) : (
            !repeatsEntity && (
              <Text as="h2" variant="title-x-small" weight="bold">
                {title}
              </Text>
            )
          )}
          {document.ref.startsWith(TEMPLATE_REF_PREFIX) && (
            <StatusBadge tone="neutral">
              {t('templates.ofPipeline', {
                name: document.ref.slice(TEMPLATE_REF_PREFIX.length),
              })}
            </StatusBadge>
          )}
          {isGenerated(pipeline) && (
            <StatusBadge tone="neutral">{t('generated.badge')}</StatusBadge>
          )}
          {document.state === 'Broken' && (
            <StatusBadge tone="danger">{t('tab.document.Broken')}</StatusBadge>
          )}
        </div>
        {description && (
          <Text as="p" variant="body-small" color="secondary">
            {description}
          </Text>
        )}
      </div>
      <div className={styles.headActions}>
        {props.generatedDocument && (
          <CustomizeButton document={props.generatedDocument} />
        )}
        {document.url && (
          <ButtonLink
            href={document.url}
            target="_blank"
            rel="noopener"
            size="small"
            variant="tertiary"
            aria-label={t('tab.sourceOf', { name: title })}
            iconEnd={<OpenInNewIcon aria-hidden fontSize="inherit" />}
          >
            {t('tab.source')}
          </ButtonLink>
        )}
        {board?.permissions.refresh && (
          <RefreshButton {...props} pipelineId={pipeline.id} />
        )}
      </div>
    </div>
  );
}

function RefreshButton(props: { pipelineId: string; onRefreshed(): void }) {
  const t = useTexts();
  const api = useApi(promotionsApiRef);
  const errorApi = useApi(errorApiRef);
  const [busy, setBusy] = useState(false);
  const refresh = async () => {
    setBusy(true);
    try {
      await api.refreshPipeline(props.pipelineId);
      props.onRefreshed();
    } catch (e) {
      errorApi.post(toError(e));
    }
    setBusy(false);
  };
  return (
    <Button
      size="small"
      variant="secondary"
      isPending={busy}
      iconStart={<RefreshIcon aria-hidden fontSize="inherit" />}
      onPress={refresh}
    >
      {t('tab.refresh')}
    </Button>
  );
}
