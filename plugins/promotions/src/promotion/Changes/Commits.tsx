import {
  ArtifactChanges,
  FreightChanges,
} from '@promotions/backstage-plugin-promotions-common';
import { useChanges } from './useChanges';
import { Polled } from '../../data/usePolling';
import { useTexts } from '../../texts/useTexts';
import { Fold, Hint, Loading } from '../../ui';
import { CommitList } from './CommitList';
import { NotLoaded } from './NotLoaded';

/**
 * Lists the commits between two versions.
 */
export function Commits({ changes }: { changes: Polled<FreightChanges> }) {
  const t = useTexts();
  const { data, error, loading, refresh } = changes;
  if (loading) {
    return <Loading heights={[20, 20, 20]} />;
  }
  if (!data) {
    return error ? (
      <NotLoaded error={error} title={t('ships.failed')} onRetry={refresh} />
    ) : null;
  }
  const visible = data.repositories.filter(hasContent);
  if (visible.length === 0) {
    const isSame = data.repositories.some(
      ({ direction }) => direction === 'forward',
    );
    return isSame ? <Hint>{t('ships.same')}</Hint> : null;
  }
  return (
    <>
      {visible.map(each => (
        <CommitList
          key={`${each.repository} ${each.artifact}`}
          changes={each}
          named={visible.length > 1}
        />
      ))}
    </>
  );
}

/**
 * An artifact built from a commit has no entries; that commit's list covers it.
 */
function hasContent({
  commits,
  message,
  compareUrl,
  otherCommits,
}: ArtifactChanges): boolean {
  return commits.length > 0 || Boolean(message ?? compareUrl ?? otherCommits);
}

interface ChangesTarget {
  pipelineId: string;
  stage: string;
  freight: string;
}

/** Collapsible commit list that loads when it is expanded. */
export function CommitsFold(props: ChangesTarget) {
  const t = useTexts();
  return (
    <Fold title={t('ships.commits')}>
      <LazyCommits {...props} />
    </Fold>
  );
}

function LazyCommits({ pipelineId, ...target }: ChangesTarget) {
  return <Commits changes={useChanges(pipelineId, target)} />;
}
