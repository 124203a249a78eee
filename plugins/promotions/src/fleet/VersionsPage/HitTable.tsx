import { Link } from '@backstage/ui';
import {
  Artifact,
  artifactVersion,
  VersionHit,
} from '@promotions/backstage-plugin-promotions-common';
import { usePipelineHref } from '../../navigation/usePipelineHref';
import { useTexts } from '../../texts/useTexts';
import { useComponentName } from '../../data/useComponentName';
import { useEnvironmentTitle } from '../../data/environmentTitles';
import { Hint, RelativeTime, StatusBadge } from '../../ui';
import { ResultTable } from './ResultTable';
import styles from './VersionsPage.module.css';

const TONES = {
  runs: 'neutral',
  arrives: 'info',
  reported: 'warning',
  waits: 'waiting',
  ran: 'neutral',
} as const;

export function HitTable({ hits }: { hits: VersionHit[] }) {
  const t = useTexts();
  const componentName = useComponentName();
  const hrefOf = usePipelineHref();
  return (
    <ResultTable
      headings={[t('bulk.component'), t('bulk.version'), t('versions.where')]}
    >
      {hits.flatMap(({ pipeline, freight: all, total }) =>
        all.map((freight, index) => (
          <tr key={`${pipeline.id} ${freight.id}`}>
            <th scope="row">
              <Link href={hrefOf(pipeline, { freight: freight.id })}>
                {componentName(pipeline)}
              </Link>
              {index === all.length - 1 && total > all.length && (
                <Hint>
                  {t('versions.older', { count: total - all.length })}
                </Hint>
              )}
            </th>
            <td className={styles.version}>
              <strong>{freight.version}</strong>
              <Hint>{freight.artifacts.map(describeArtifact).join(', ')}</Hint>
            </td>
            <td>
              <Places {...freight} />
            </td>
          </tr>
        )),
      )}
    </ResultTable>
  );
}

function Places({
  places,
  rejections,
  withdrawn,
}: VersionHit['freight'][number]) {
  const t = useTexts();
  const stageLabel = useStageLabel();
  const isRejected = (stage: string) =>
    rejections.some(it => !it.stage || it.stage === stage);
  return (
    <ul className={styles.places}>
      {places.length === 0 && <li>{t('versions.nowhere')}</li>}
      {places.map(({ stage, environment, state, since, rolledBackByHand }) => (
        <li key={stage}>
          <StatusBadge
            plain
            tone={
              rolledBackByHand || (state === 'runs' && isRejected(stage))
                ? 'warning'
                : TONES[state]
            }
          >
            {t(`versions.place.${rolledBackByHand ? 'reverted' : state}`, {
              stage: stageLabel(stage, environment),
            })}
          </StatusBadge>
          {since && (
            <span className={styles.since}>
              {t(`versions.since.${state}`)} <RelativeTime at={since} />
            </span>
          )}
        </li>
      ))}
      {withdrawn && (
        <li>
          <StatusBadge plain tone="warning">
            {t(
              withdrawn.retractedBy ? 'freight.retracted' : 'freight.withdrawn',
            )}
          </StatusBadge>
          <span className={styles.since}>{withdrawn.reason}</span>
        </li>
      )}
      {rejections.map(({ stage, reason }) => (
        <li key={stage ?? ''}>
          <StatusBadge plain tone="warning">
            {stage
              ? t('versions.rejectedFor', { stage, reason })
              : t('versions.rejected', { reason })}
          </StatusBadge>
        </li>
      ))}
    </ul>
  );
}

export function useStageLabel() {
  const titleOf = useEnvironmentTitle();
  return (stage: string, environment: string) =>
    stage === environment ? stage : `${stage} (${titleOf(environment)})`;
}

function describeArtifact(artifact: Artifact): string {
  const version = artifactVersion(artifact);
  if (artifact.kind === 'image') {
    return `${artifact.repository}${artifact.tag ? ':' : '@'}${version}`;
  }
  return (
    (artifact.kind === 'commit' && artifact.subject) ||
    `${artifact.name} ${version}`
  );
}
