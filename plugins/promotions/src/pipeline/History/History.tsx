import { useState } from 'react';
import { Switch } from '@backstage/ui';
import { LiveBoard } from '../board/useBoard';
import { useTexts } from '../../texts/useTexts';
import { ReleaseFilter } from './releaseFilter';
import { EventList } from './EventList';
import { HistoryFilters } from './HistoryFilters';
import { ReleaseList } from './ReleaseList';
import styles from './History.module.css';

/** Release history, with a switch to show all events. */
export function History(props: {
  pipelineId: string;
  /** Limits the history to one stage. Defaults to the whole pipeline. */
  stage?: string;
  live: LiveBoard;
}) {
  const t = useTexts();
  const { pipelineId, live } = props;
  const [chosen, setChosen] = useState<string>();
  const [filter, setFilter] = useState<ReleaseFilter>({ text: '' });
  const [showAllEvents, setShowAllEvents] = useState(false);
  const listProps = {
    pipelineId,
    stage: props.stage ?? chosen,
    showStage: props.stage === undefined,
  };
  return (
    <div className={styles.history}>
      <div className={styles.tools}>
        <HistoryFilters
          stages={
            props.stage === undefined
              ? (live.board?.stages.map(({ name }) => name) ?? [])
              : []
          }
          stage={chosen}
          onStage={setChosen}
          filter={showAllEvents ? undefined : filter}
          onFilter={setFilter}
        />
        <Switch
          className={styles.switch}
          label={t('history.everything')}
          isSelected={showAllEvents}
          onChange={setShowAllEvents}
        />
      </div>
      {showAllEvents ? (
        <EventList {...listProps} freightById={live.freightById} />
      ) : (
        <ReleaseList {...listProps} live={live} filter={filter} />
      )}
    </div>
  );
}
