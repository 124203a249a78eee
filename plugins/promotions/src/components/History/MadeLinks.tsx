import { Link } from '@backstage/ui';
import {
  Promotion,
  repositoryLinks,
  StepCommit,
} from '@promotions/backstage-plugin-promotions-common';
import { useForge } from '../../hooks/useForge';
import { useRunHref } from '../../hooks/useRunHref';
import { useTexts } from '../../hooks/useTexts';

/** Of each kind: steps that run for each target make many. */
const MOST = 3;

/** The change requests and commits that the promotion itself made. */
export function MadeLinks({ promotion }: { promotion: Promotion }) {
  const t = useTexts();
  const runHref = useRunHref();
  const { changeRequests = [], commits = [] } = promotion.made ?? {};
  return (
    <>
      {changeRequests.slice(-MOST).map(({ number, url }) => (
        <Link key={url} href={url} target="_blank" variant="body-small">
          {t('history.madeRequest', { number })}
        </Link>
      ))}
      {commits.slice(-MOST).map(commit => (
        <MadeCommit key={commit.commit} {...commit} />
      ))}
      {Math.max(changeRequests.length, commits.length) > MOST && (
        <Link href={runHref(promotion.id)} variant="body-small">
          {t('history.madeAll')}
        </Link>
      )}
    </>
  );
}

function MadeCommit({ commit, repository = '', url }: StepCommit) {
  const t = useTexts();
  const forge = useForge(repository);
  const href = url ?? repositoryLinks(forge, repository)?.commit(commit);
  return href ? (
    <Link href={href} target="_blank" variant="body-small">
      {t('history.madeCommit', { hash: commit.slice(0, 7) })}
    </Link>
  ) : null;
}
