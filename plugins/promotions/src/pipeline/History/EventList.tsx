import { Freight } from '@promotions/backstage-plugin-promotions-common';
import { useTimeline } from './useTimeline';
import { useTexts } from '../../texts/useTexts';
import { Hint, LoadMore, LoadState } from '../../ui';
import { EventEntry } from './EventEntry';
import styles from './History.module.css';

/** Lists all timeline events with their actors and decisions. */
export function EventList(props: {
  pipelineId: string;
  /** Limits the list to one stage. Defaults to the whole pipeline. */
  stage?: string;
  freightById: ReadonlyMap<string, Freight>;
}) {
  const t = useTexts();
  const { pipelineId, stage, freightById } = props;
  const timeline = useTimeline(pipelineId, { stage });
  const { data, loadMore } = timeline;
  if (!data) {
    return <LoadState of={timeline} heights={[44, 44, 44]} />;
  }
  if (data.items.length === 0) {
    return <Hint>{t('history.empty')}</Hint>;
  }
  return (
    <>
      <ol
        className={styles.list}
        aria-label={
          stage ? t('history.ofStage', { stage }) : t('history.ofPipeline')
        }
      >
        {data.items.map(entry => (
          <EventEntry
            key={entry.id}
            entry={entry}
            showStage={stage === undefined}
            freightById={freightById}
          />
        ))}
      </ol>
      <LoadMore label={t('history.more')} onPress={loadMore} />
    </>
  );
}
