export * from './EngineWorld';
export * from './engineFixture';
export * from './outbound';
export * from './rules';
export * from './RunningWorker';
