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
  | 'listChangeLog'
  | 'listConditionTransitions'
  | 'listFreight'
  | 'listFreightByVersion'
  | 'listInvitations'
  | 'listLog'
  | 'listPipelineEntities'
  | 'listPipelines'
  | 'listPromotions'
  | 'listRuns'
  | 'listStageNames'
  | 'listTimeline'
  | 'listWaits'
  | 'getPipelineWithDocument'
  | 'readDeclared'
  | 'readPromotionOutcomes'
  | 'readSnapshot'
  | 'readCreatedBySteps'
>;
