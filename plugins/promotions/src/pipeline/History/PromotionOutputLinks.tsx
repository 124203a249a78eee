import { Link } from '@backstage/ui';
import {
  Promotion,
  repositoryLinks,
  StepCommit,
} from '@promotions/backstage-plugin-promotions-common';
import { useForge } from '../../data/useForge';
import { useRunHref } from '../../navigation/useRunHref';
import { useTexts } from '../../texts/useTexts';

/** Limit per kind, because per-target steps can create many. */
const MAX_LINKS = 3;

/** Links to the change requests that a promotion created, or else to its commits. */
export function PromotionOutputLinks({ promotion }: { promotion: Promotion }) {
  const t = useTexts();
  const runHref = useRunHref();
  const { changeRequests = [], commits: all = [] } = promotion.made ?? {};
  // Omit the commits if there is a pull request, whose page already links to
  // them.
  const commits = changeRequests.length > 0 ? [] : all;
  return (
    <>
      {changeRequests.slice(-MAX_LINKS).map(({ number, url }) => (
        <Link key={url} href={url} target="_blank" variant="body-small">
          {t('history.madeRequest', { number })}
        </Link>
      ))}
      {commits.slice(-MAX_LINKS).map(commit => (
        <OutputCommitLink key={commit.commit} {...commit} />
      ))}
      {Math.max(changeRequests.length, commits.length) > MAX_LINKS && (
        <Link href={runHref(promotion.id)} variant="body-small">
          {t('history.madeAll')}
        </Link>
      )}
    </>
  );
}

/** @param props - `orText` shows the hash even if it cannot be linked */
export function OutputCommitLink(props: StepCommit & { orText?: boolean }) {
  const { commit, repository = '', url } = props;
  const t = useTexts();
  const forge = useForge(repository);
  const href = url ?? repositoryLinks(forge, repository)?.commit(commit);
  const label = t('history.madeCommit', { hash: commit.slice(0, 7) });
  return href ? (
    <Link href={href} target="_blank" variant="body-small">
      {label}
    </Link>
  ) : (
    <>{props.orText && <span title={commit}>{label}</span>}</>
  );
}
