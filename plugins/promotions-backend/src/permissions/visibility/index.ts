export { VisiblePipeline } from './VisiblePipeline';
export { boardDecisions } from './board';
export { pipelineFilter } from './resolvePipeline';
