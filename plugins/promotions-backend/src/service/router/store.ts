import { NotFoundError } from '@backstage/errors';
import { Store } from '../../database/Store';

/** The store methods that routes call directly, without the engine. */
export type RouterStore = Pick<
  Store,
  | 'getFreight'
  | 'getOverride'
  | 'getPipeline'
  | 'getPipelineDocument'
  | 'getPromotion'
  | 'getRun'
  | 'getTask'
  | 'listArchive'
  | 'listConditionTransitions'
  | 'listFreight'
  | 'listLog'
  | 'listPipelines'
  | 'listPromotions'
  | 'listRuns'
  | 'listStageNames'
  | 'listTimeline'
  | 'listWaits'
  | 'getPipelineWithDocument'
  | 'readDeclared'
  | 'readPromotionOutcomes'
  | 'readCreatedBySteps'
>;

/** @throws NotFoundError */
export async function requireFreight(
  store: Pick<RouterStore, 'getFreight'>,
  pipelineId: string,
  idOrAlias: string,
) {
  const freight = await store.getFreight(pipelineId, idOrAlias);
  if (!freight) {
    throw new NotFoundError(
      `Freight with the ID or alias ${idOrAlias} not found.`,
    );
  }
  return freight;
}
