export * from './choose';
export * from './differences';
export { pipelineNamesOf } from './entity';
export * from './PipelineTemplate';
