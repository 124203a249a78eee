export * from './accept';
export * from './arrived';
export * from './changes';
export * from './impossible';
export { stateToRepeat } from './repeats';
export * from './resolveRevision';
