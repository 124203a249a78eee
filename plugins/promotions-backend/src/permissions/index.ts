export type { PipelineFilter, StageFilter } from './filters';
export {
  promotionsPipelineResourceRef,
  promotionsStageResourceRef,
} from './resources';
export { type PipelineResource, type StageResource } from './filters';
export * from './rules';
