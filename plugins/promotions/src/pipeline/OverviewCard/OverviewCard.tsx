import { stringifyEntityRef } from '@backstage/catalog-model';
import { useRouteRef } from '@backstage/frontend-plugin-api';
import {
  entityRouteParams,
  entityRouteRef,
  useEntity,
} from '@backstage/plugin-catalog-react';
import {
  ButtonLink,
  Card,
  CardBody,
  CardFooter,
  CardHeader,
  Text,
} from '@backstage/ui';
import {
  InboxItem,
  PipelineSummary,
} from '@promotions/backstage-plugin-promotions-common';
import { Polled } from '../../data/usePolling';
import {
  isPromotionsAvailable,
  mayHavePipeline,
} from '../HasPipelinePicker/hasPipeline';
import { useBoard } from '../board/useBoard';
import { useInbox } from '../../promotion/ApprovalsPage/useInbox';
import { usePipelines } from '../board/usePipelines';
import { useTexts } from '../../texts/useTexts';
import { pipelineTitle } from '../../model/pipelineTitle';
import { ENTITY_TAB_PATH } from '../../routes';
import { Hint, LoadState, StaleAlert } from '../../ui';
import { AttentionLine } from './AttentionLine';
import { StageLine } from './StageLine';
import shared from '../../ui/shared.module.css';
import styles from './OverviewCard.module.css';

const MAX_PIPELINES = 3;

/** Entity overview card with the status of each stage. */
export function OverviewCard() {
  const { entity } = useEntity();
  const pipelines = usePipelines(stringifyEntityRef(entity));
  // Argo CD or Kubernetes annotations do not guarantee that a pipeline is
  // generated, so an entity that has only those shows no card until a pipeline
  // exists.
  const isOptional = mayHavePipeline(entity) && !isPromotionsAvailable(entity);
  return isOptional && !pipelines.data?.length ? null : (
    <PipelinesCard pipelines={pipelines} />
  );
}

function PipelinesCard({
  pipelines,
}: {
  pipelines: Polled<PipelineSummary[]>;
}) {
  const t = useTexts();
  const { entity } = useEntity();
  const entityRoute = useRouteRef(entityRouteRef);
  const { data } = pipelines;
  // Errors are ignored, so that the card also works without access to the
  // inbox.
  const inbox = useInbox({ byMember: true });
  const entityHref = entityRoute?.(entityRouteParams(entity));
  const tabHref = entityHref && `${entityHref}/${ENTITY_TAB_PATH}`;
  return (
    <Card className={styles.card}>
      <CardHeader>
        <Text as="h3" variant="title-x-small" weight="bold">
          {t('card.title')}
        </Text>
      </CardHeader>
      <CardBody className={shared.stack}>
        <StaleAlert />
        <LoadState of={pipelines} heights={[56, 20]} />
        {data?.length === 0 && <Hint>{t('tab.noPipelineTitle')}</Hint>}
        <div className={styles.pipelines}>
          {data?.slice(0, MAX_PIPELINES).map(pipeline => (
            <PipelineLine
              key={pipeline.id}
              pipeline={pipeline}
              inbox={inbox.data?.items ?? []}
              tabHref={tabHref}
              named={data.length > 1}
            />
          ))}
        </div>
        {data && data.length > MAX_PIPELINES && (
          <Hint>{t('card.more', { count: data.length - MAX_PIPELINES })}</Hint>
        )}
      </CardBody>
      {tabHref && (
        <CardFooter className={styles.foot}>
          <ButtonLink size="small" variant="secondary" href={tabHref}>
            {t('card.open')}
          </ButtonLink>
        </CardFooter>
      )}
    </Card>
  );
}

function PipelineLine(props: {
  pipeline: PipelineSummary;
  inbox: InboxItem[];
  tabHref: string | undefined;
  /** Whether to show the pipeline name, because there are several. */
  named: boolean;
}) {
  const { pipeline, tabHref, named } = props;
  const { board, freightById, ...live } = useBoard(pipeline.id);
  if (!board) {
    return <LoadState of={live} heights={[56, 20]} />;
  }
  const hrefOf = (stage: string) =>
    tabHref &&
    `${tabHref}?${new URLSearchParams({ pipeline: pipeline.id, stage })}`;
  return (
    <div className={shared.stack}>
      {named && (
        <Text as="h4" variant="body-medium" weight="bold">
          {pipelineTitle(pipeline)}
        </Text>
      )}
      <StageLine board={board} freightById={freightById} hrefOf={hrefOf} />
      <AttentionLine
        board={board}
        freightById={freightById}
        inbox={props.inbox}
        hrefOf={hrefOf}
      />
    </div>
  );
}
