export * from './choose';
export * from './differences';
export * from './PipelineTemplate';
