import { stringifyEntityRef } from '@backstage/catalog-model';
import { useEntity } from '@backstage/plugin-catalog-react';
import { useFocusRecovery } from '../navigation/useFocusRecovery';
import { useTabState } from '../navigation/useTabState';
import { useBoard } from '../pipeline/board/useBoard';
import { usePipelines } from '../pipeline/board/usePipelines';
import { PipelineView } from '../pipeline/PromotionsTab/PipelineView';
import { StaleAlert } from '../ui';

/**
 * The stages of the entity's first pipeline, with their panels and dialogs.
 * Omits the versions, history and metrics, which are half of the tab's cost.
 */
export function Stages() {
  const [state, change] = useTabState();
  const { data = [], refresh } = usePipelines(
    stringifyEntityRef(useEntity().entity),
  );
  const live = useBoard(data[0]?.id, state.freight);
  const focusRecovery = useFocusRecovery();
  return data.length > 0 ? (
    <div {...focusRecovery}>
      <StaleAlert />
      <PipelineView
        pipelines={data}
        pipeline={data[0]}
        live={live}
        state={state}
        change={change}
        onRefreshed={refresh}
      />
    </div>
  ) : null;
}
