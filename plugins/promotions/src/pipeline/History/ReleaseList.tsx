import { LiveBoard } from '../board/useBoard';
import { useLanguage } from '../../texts/useLanguage';
import { useNamedFreight } from './useNamedFreight';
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
  const { data, loadMore } = releases;
  const stages = (live.board?.stages ?? []).filter(
    ({ name }) => stage === undefined || name === stage,
  );
  const all = data ? inShippingOrder(data, stages) : [];
  useNamedFreight(
    live,
    all.flatMap(({ promotion }) => [
      ...promotion.freight,
      ...(promotion.rollback?.from ?? []),
    ]),
  );
  if (!data) {
    return <LoadState of={releases} heights={[44, 44, 44]} />;
  }
  const visible = all.filter(release =>
    matchesRelease(release, filter, freightById),
  );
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
      {byDay(visible, releaseTime).map(({ day, items }) => {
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
              {items.map(release => (
                <ReleaseEntry
                  key={release.promotion.id}
                  release={release}
                  from={rolledBackFrom(release, all, freightById)}
                  showStage={props.showStage}
                  freightById={freightById}
                />
              ))}
            </ol>
          </div>
        );
      })}
      <LoadMore label={t('history.moreReleases')} onPress={loadMore} />
    </>
  );
}
