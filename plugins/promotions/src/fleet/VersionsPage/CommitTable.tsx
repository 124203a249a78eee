import { Link } from '@backstage/ui';
import { CommitHit } from '@promotions/backstage-plugin-promotions-common';
import { usePipelineHref } from '../../navigation/usePipelineHref';
import { useTexts } from '../../texts/useTexts';
import { useComponentName } from '../../data/useComponentName';
import { CommitHash, Hint, RelativeTime, StatusBadge } from '../../ui';
import { useStageLabel } from './HitTable';
import { ResultTable } from './ResultTable';
import styles from './VersionsPage.module.css';

const TONES = {
  included: 'success',
  partial: 'info',
  missing: 'neutral',
  unknown: 'neutral',
} as const;

/** Lists commits with their first version, and whether each stage runs them. */
export function CommitTable({ hits }: { hits: CommitHit[] }) {
  const t = useTexts();
  const componentName = useComponentName();
  const stageLabel = useStageLabel();
  const hrefOf = usePipelineHref();
  return (
    <ResultTable
      headings={[
        t('commitSearch.commit'),
        t('commitSearch.first'),
        t('versions.where'),
      ]}
    >
      {hits.map(({ pipeline, first, stages, ...commit }) => (
        <tr key={`${pipeline.id} ${commit.commit}`}>
          <th scope="row" className={styles.version}>
            {commit.subject}
            <Hint>
              <CommitHash {...commit} />
              {commit.author && ` · ${commit.author}`}
              {' · '}
              <RelativeTime at={commit.at} />
            </Hint>
          </th>
          <td className={styles.version}>
            <Link href={hrefOf(pipeline, { freight: first.id })}>
              {componentName(pipeline)} {first.version}
            </Link>
          </td>
          <td>
            <ul className={styles.places}>
              {stages.map(({ stage, environment, state, versions }) => (
                <li key={stage}>
                  <StatusBadge plain tone={TONES[state]}>
                    {t(`commitSearch.state.${state}`, {
                      stage: stageLabel(stage, environment),
                    })}
                  </StatusBadge>
                  {versions.length > 0 && (
                    <span className={styles.since}>
                      {t('commitSearch.runs', {
                        versions: versions.join(', '),
                      })}
                    </span>
                  )}
                </li>
              ))}
            </ul>
          </td>
        </tr>
      ))}
    </ResultTable>
  );
}
