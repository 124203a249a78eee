import { Link } from '@backstage/ui';
import {
  repositoryName,
  StepRecord,
} from '@promotions/backstage-plugin-promotions-common';
import {
  stepChangeRequests,
  stepCommits,
} from '@promotions/backstage-plugin-promotions-common/pages';
import { useTexts } from '../../texts/useTexts';
import { CardSection } from '../../ui';
import styles from './PromotionPage.module.css';

const SHORT_HASH_LENGTH = 8;

/** Lists the commits and change requests in the outputs of the steps. */
export function CommitList(props: { steps: StepRecord[] }) {
  const t = useTexts();
  const commits = stepCommits(props.steps);
  const requests = stepChangeRequests(props.steps);
  if (commits.length + requests.length === 0) {
    return null;
  }
  return (
    <CardSection title={t('run.commits')}>
      <ul className={styles.commits}>
        {requests.map(({ number, url }) => (
          <li key={url}>
            <Link href={url} target="_blank" rel="noopener">
              {t('run.changeRequest', { number })}
            </Link>
          </li>
        ))}
        {commits.map(({ commit, repository, branch, url }) => (
          <li key={commit}>
            <code title={commit}>
              {url ? (
                <Link href={url} target="_blank" rel="noopener">
                  {commit.slice(0, SHORT_HASH_LENGTH)}
                </Link>
              ) : (
                commit.slice(0, SHORT_HASH_LENGTH)
              )}
            </code>
            {(repository || branch) && (
              <span className={styles.hint}>
                {[repository && repositoryName(repository), branch]
                  .filter(Boolean)
                  .join(' · ')}
              </span>
            )}
          </li>
        ))}
      </ul>
    </CardSection>
  );
}
