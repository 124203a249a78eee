import { stringifyEntityRef } from '@backstage/catalog-model';
import { Progress } from '@backstage/core-components';
import { useEntity } from '@backstage/plugin-catalog-react';
import { usePolling } from '../../data/usePolling';
import { useTabState } from '../../navigation/useTabState';
import { useBoard } from '../board/useBoard';
import { usePipelines } from '../board/usePipelines';

const contentModule = import('./TabContent');

/**
 * Entity tab that shows one of the entity's pipelines at a time. It imports no
 * components or texts, so that its requests run while those are still loading.
 */
export function PromotionsTab() {
  const { entity } = useEntity();
  const [state, change] = useTabState();
  const pipelines = usePipelines(stringifyEntityRef(entity));
  const pipeline =
    pipelines.data?.find(({ id }) => id === state.pipeline) ??
    pipelines.data?.[0];
  const live = useBoard(pipeline?.id, state.freight);
  // Loads the content without `React.lazy`. React delays showing a nested
  // Suspense fallback, which would also delay the requests above.
  const { data: content, error } = usePolling({
    key: '',
    load: () => contentModule,
  });

  if (error) {
    throw error;
  }
  return content ? (
    <content.TabContent
      entity={entity}
      pipelines={pipelines}
      pipeline={pipeline}
      live={live}
      state={state}
      change={change}
    />
  ) : (
    <Progress />
  );
}
