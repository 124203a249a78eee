import { useState } from 'react';
import { Button, Link } from '@backstage/ui';
import {
  ArtifactChanges,
  ChangedCommit,
} from '@promotions/backstage-plugin-promotions-common';
import { Texts, useTexts } from '../../texts/useTexts';
import { Hint, RelativeTime, Sentence, StatusBadge } from '../../ui';
import { ChangeRequestLink } from './ChangeRequestLink';
import styles from './CommitList.module.css';

/** Number of commits shown before the list is expanded. */
const COLLAPSED_COUNT = 10;

export interface CommitListProps {
  changes: ArtifactChanges;
  /** Whether to show the artifact name, because there are several lists. */
  named: boolean;
}

/** Lists the commits of one artifact that a promotion adds or reverts. */
export function CommitList(props: CommitListProps) {
  const t = useTexts();
  const [all, setAll] = useState(false);
  const { artifact, commits, more, compareUrl, message } = props.changes;
  const { otherCommits = 0 } = props.changes;
  const title = titleOf(t, props);
  // Always show the commits that were rolled back and would now return. They
  // are the oldest, so collapsing the list would otherwise hide them.
  const collapsed = commits.filter(
    (it, n) => n < COLLAPSED_COUNT || it.rolledBack,
  );
  const hidden = commits.length - collapsed.length;
  return (
    <div className={styles.artifact}>
      {(title || compareUrl) && (
        <p className={styles.head}>
          {title && <strong>{title}</strong>}
          {compareUrl && (
            <Link
              href={compareUrl}
              target="_blank"
              variant="body-small"
              aria-label={t('ships.compareOf', { artifact })}
            >
              {t('ships.compare')}
            </Link>
          )}
        </p>
      )}
      {message && (
        <Hint>
          <Sentence text={message} />
        </Hint>
      )}
      {commits.length > 0 && (
        <ul className={styles.list}>
          {(all ? commits : collapsed).map(commit => (
            <CommitRow key={commit.commit} commit={commit} />
          ))}
        </ul>
      )}
      {more > 0 && (all || hidden <= 0) && (
        <Hint>{t('ships.more', { count: more })}</Hint>
      )}
      {otherCommits > 0 && (
        <Hint>{t('ships.other', { count: otherCommits })}</Hint>
      )}
      {hidden > 0 && (
        <Button
          size="small"
          variant="secondary"
          className={styles.more}
          onPress={() => setAll(!all)}
        >
          {all
            ? t('ships.showLess')
            : t('ships.showMore', { number: String(hidden) })}
        </Button>
      )}
    </div>
  );
}

function titleOf(t: Texts, { changes, named }: CommitListProps) {
  const { artifact, direction, commits, more } = changes;
  const count = commits.length + more;
  if (count === 0) {
    return named ? artifact : undefined;
  }
  const summary = t(direction === 'back' ? 'ships.back' : 'ships.forward', {
    count,
  });
  return named ? t('ships.of', { commits: summary, artifact }) : summary;
}

function CommitRow({ commit }: { commit: ChangedCommit }) {
  const t = useTexts();
  const { subject, author, at, url, changeRequest } = commit;
  return (
    <li>
      <span className={styles.subject}>
        {url ? (
          <Link href={url} target="_blank">
            {subject}
          </Link>
        ) : (
          subject
        )}
      </span>
      {commit.rolledBack && (
        <div>
          <StatusBadge tone="warning" plain>
            {t('ships.rolledBack')}
          </StatusBadge>
        </div>
      )}
      <span className={styles.facts}>
        {author}, <RelativeTime at={at} />
        {changeRequest && (
          <>
            {' · '}
            <ChangeRequestLink {...changeRequest} />
          </>
        )}
      </span>
    </li>
  );
}
