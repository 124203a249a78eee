import { LiveBoard } from '../board/useBoard';
import { useLanguage } from '../../texts/useLanguage';
import { useNamedFreight } from './useNamedFreight';
import { ExternalReleaseEntry } from './ExternalReleaseEntry';
import { listExternalReleases } from './externalReleases';
import { useExternalReleases } from './useExternalReleases';
import { useReleases } from './useReleases';
import { useTexts } from '../../texts/useTexts';
import { byDay, dayName } from './days';
import {
  inShippingOrder,
  releaseTime,
  rolledBackFrom,
} from '../../model/release';
import { matchesRelease, ReleaseFilter } from './releaseFilter';
import { Hint, LoadMore, LoadState } from '../../ui';
import { OutsideChanges } from './OutsideChanges';
import { ReleaseEntry } from './ReleaseEntry';
import shared from '../../ui/shared.module.css';
import styles from './History.module.css';

/** Lists releases grouped by day, newest first. */
export function ReleaseList(props: {
  pipelineId: string;
  stage: string | undefined;
  /** Whether the list contains releases of multiple stages. */
  showStage: boolean;
  live: LiveBoard;
  filter: ReleaseFilter;
}) {
  const t = useTexts();
  const language = useLanguage();
  const { pipelineId, stage, live, filter } = props;
  const { freightById } = live;
  const searching = filter.outcome !== undefined || filter.text.trim() !== '';
  const releases = useReleases(pipelineId, { stage, searching });
  const { data } = releases;
  const stages = (live.board?.stages ?? []).filter(
    ({ name }) => stage === undefined || name === stage,
  );
  const all = data ? inShippingOrder(data, stages) : [];
  const runs = useExternalReleases(pipelineId, {
    stage,
    searching,
    enabled: releases.hasExternal,
  });
  const external = listExternalReleases(
    runs.data?.items ?? [],
    stages,
    freightById,
  );
  useNamedFreight(live, [
    ...all.flatMap(({ promotion }) => [
      ...promotion.freight,
      ...(promotion.rollback?.from ?? []),
    ]),
    ...external.map(({ run }) => run.freight),
  ]);
  if (!data || (releases.hasExternal && !runs.data)) {
    return <LoadState of={data ? runs : releases} heights={[44, 44, 44]} />;
  }
  const entryProps = { showStage: props.showStage, freightById };
  // Both lists are paged. Show only the period that both cover, so that it has no gaps.
  const [loadedSince = ''] = [
    releases.hasExternal && data.more && data.items.at(-1)?.promotion.createdAt,
    runs.data?.more && runs.data.items.at(-1)?.run.startedAt,
  ]
    .flatMap(at => at || [])
    .sort()
    .reverse();
  const visible = [
    ...all.map(release => ({
      at: releaseTime(release),
      ids: release.promotion.freight,
      outcome: release.outcome,
      entry: (
        <ReleaseEntry
          key={release.promotion.id}
          release={release}
          from={rolledBackFrom(release, all, freightById)}
          {...entryProps}
        />
      ),
    })),
    ...external.map(release => ({
      at: release.run.startedAt,
      ids: [release.run.freight],
      outcome: release.outcome,
      entry: (
        <ExternalReleaseEntry
          key={release.run.id}
          release={release}
          {...entryProps}
        />
      ),
    })),
  ]
    .filter(
      it => it.at >= loadedSince && matchesRelease(it, filter, freightById),
    )
    .sort((a, b) => Date.parse(b.at) - Date.parse(a.at));
  const loadMore =
    (releases.loadMore ?? runs.loadMore) &&
    (() => {
      releases.loadMore?.();
      runs.loadMore?.();
    });
  return (
    <>
      {!searching && (
        <OutsideChanges stages={stages} freightById={freightById} />
      )}
      {visible.length === 0 && (
        <div role="status">
          <Hint>{t(searching ? 'history.noMatch' : 'history.noReleases')}</Hint>
        </div>
      )}
      {byDay(visible, it => it.at).map(({ day, items }) => {
        const name = dayName(day, new Date(), language);
        return (
          <div key={day} className={shared.tightStack}>
            <p aria-hidden className={styles.dayName}>
              {name}
            </p>
            <ol
              className={shared.plainList}
              aria-label={t('history.releasesOf', { day: name })}
            >
              {items.map(({ entry }) => entry)}
            </ol>
          </div>
        );
      })}
      <LoadMore label={t('history.moreReleases')} onPress={loadMore} />
    </>
  );
}
