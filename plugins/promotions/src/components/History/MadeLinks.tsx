import { Link } from '@backstage/ui';
import {
  Promotion,
  repositoryLinks,
  StepCommit,
} from '@promotions/backstage-plugin-promotions-common';
import { useForge } from '../../hooks/useForge';
import { useRunHref } from '../../hooks/useRunHref';
import { useTexts } from '../../hooks/useTexts';

/** Limit per kind, because per-target steps can create many. */
const MOST = 3;

/** Links to the change requests and commits that a promotion created. */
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
