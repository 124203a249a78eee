import { Entity } from '@backstage/catalog-model';
import { PipelineSummary } from '@promotions/backstage-plugin-promotions-common';
import { useFocusRecovery } from '../../navigation/useFocusRecovery';
import { useTexts } from '../../texts/useTexts';
import { isPromotionsAvailable } from '../HasPipelinePicker/hasPipeline';
import { AddPipeline } from '../AddPipeline';
import { Empty, LoadState, StaleAlert, themeClassName } from '../../ui';
import { PipelineSections } from './PipelineSections';
import { PipelineView } from './PipelineView';
import { Polled } from '../../data/usePolling';
import { LiveBoard } from '../board/useBoard';
import { TabState } from '../../navigation/useTabState';
import styles from './PromotionsTab.module.css';

export interface TabContentProps {
  entity: Entity;
  pipelines: Polled<PipelineSummary[]>;
  /** The selected pipeline. Undefined while there is none. */
  pipeline: PipelineSummary | undefined;
  live: LiveBoard;
  state: TabState;
  change(changes: Partial<TabState>): void;
}

/** Shows the selected pipeline, or why there is none. */
export function TabContent(props: TabContentProps) {
  const t = useTexts();
  const focusRecovery = useFocusRecovery();
  const { entity, pipeline, live, state, change } = props;
  const { data, refresh } = props.pipelines;

  if (!data) {
    return <LoadState of={props.pipelines} heights={[56, 200, 320]} />;
  }
  if (!pipeline) {
    return isPromotionsAvailable(entity) ? (
      <Empty title={t('tab.noPipelineTitle')} hint={t('tab.noPipeline')} />
    ) : (
      <AddPipeline entity={entity} />
    );
  }

  return (
    <div className={`${styles.tab} ${themeClassName}`} {...focusRecovery}>
      <StaleAlert />
      <PipelineView
        key={pipeline.id}
        pipelines={data}
        pipeline={pipeline}
        live={live}
        state={state}
        change={change}
        onRefreshed={refresh}
      >
        {context => (
          <PipelineSections
            {...context}
            live={live}
            state={state}
            change={change}
          />
        )}
      </PipelineView>
    </div>
  );
}
