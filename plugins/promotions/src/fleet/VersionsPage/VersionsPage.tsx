import { FormEvent, useEffect, useState } from 'react';
import { useSearchParams } from 'react-router-dom';
import { useApi } from '@backstage/core-plugin-api';
import { Button, TextField } from '@backstage/ui';
import {
  CommitHit,
  VersionHit,
  apiLimits,
} from '@promotions/backstage-plugin-promotions-common';
import { promotionsFleetApiRef } from '../../api';
import { Pages, usePages } from '../../data/usePages';
import { useTexts } from '../../texts/useTexts';
import { BulkAction } from '../Bulk/bulk';
import { BulkDialog } from '../Bulk';
import { Empty, Hint, LoadMore, LoadState, Section } from '../../ui';
import { CommitTable } from './CommitTable';
import { HitTable } from './HitTable';
import styles from './VersionsPage.module.css';

/**
 * Searches the versions and commits of all pipelines. The search term is stored
 * in the URL.
 */
export function VersionsPage() {
  const t = useTexts();
  const [params, setParams] = useSearchParams();
  const search = params.get('search')?.trim() ?? '';
  const [text, setText] = useState(search);
  const [round, setRound] = useState(0);
  useEffect(() => setText(search), [search]);
  const submit = (event: FormEvent) => {
    event.preventDefault();
    if (text.trim() === search) {
      setRound(round + 1);
    } else {
      setParams({ search: text.trim() });
    }
  };
  return (
    <>
      <form role="search" className={styles.search} onSubmit={submit}>
        <TextField
          label={t('versions.label')}
          value={text}
          onChange={setText}
        />
        <Button type="submit">{t('versions.search')}</Button>
      </form>
      {search ? (
        <SearchResults key={`${round} ${search}`} search={search} />
      ) : (
        <Empty title={t('versions.start')} hint={t('versions.startHint')} />
      )}
    </>
  );
}

function SearchResults({ search }: { search: string }) {
  const t = useTexts();
  const fleet = useApi(promotionsFleetApiRef);
  const versions = usePages(query => fleet.findVersions({ ...query, search }));
  const commits = usePages<CommitHit>(
    query => fleet.findCommits({ ...query, search }),
    { size: apiLimits.commitHits },
  );
  if (!versions.data) {
    return <LoadState of={versions} heights={[48, 48, 48]} />;
  }
  const hasVersions = versions.data.items.length > 0;
  if (!hasVersions && commits.data?.items.length === 0) {
    return <Empty title={t('versions.empty')} hint={t('versions.emptyHint')} />;
  }
  return (
    <>
      {hasVersions && (
        <VersionResults {...versions} data={versions.data} search={search} />
      )}
      <CommitResults {...commits} />
    </>
  );
}

function CommitResults(commits: Pages<CommitHit>) {
  const { data, loadMore } = commits;
  const t = useTexts();
  if (!data) {
    return <LoadState of={commits} heights={[48]} />;
  }
  return data.items.length === 0 ? null : (
    <Section title={t('commitSearch.title')}>
      <CommitTable hits={data.items} />
      <Hint>{t('commitSearch.reverts')}</Hint>
      <LoadMore label={t('commitSearch.more')} onPress={loadMore} />
    </Section>
  );
}

function VersionResults(
  props: Pages<VersionHit> &
    Required<Pick<Pages<VersionHit>, 'data'>> & { search: string },
) {
  const t = useTexts();
  const [action, setAction] = useState<BulkAction>();
  const { search, data, refresh, loadMore } = props;
  const count = data.items.length;
  const isCommit = data.items
    .flatMap(hit => hit.freight.flatMap(({ artifacts }) => artifacts))
    .some(({ kind }) => kind === 'commit');
  return (
    <Section
      title={
        data.more
          ? t('versions.foundMore', { number: String(count) })
          : t('versions.found', { count })
      }
      actions={
        <div className={styles.actions}>
          {(['reject', 'rollBack'] as const).map(each => (
            <Button
              key={each}
              variant="secondary"
              onPress={() => setAction(each)}
            >
              {t(`versions.${each}`)}
            </Button>
          ))}
        </div>
      }
    >
      {isCommit && <Hint>{t('versions.laterCommits')}</Hint>}
      <HitTable hits={data.items} />
      <LoadMore label={t('versions.more')} onPress={loadMore} />
      {action && (
        <BulkDialog
          task={{ action, search }}
          onClose={() => setAction(undefined)}
          onDone={refresh}
        />
      )}
    </Section>
  );
}
