export * from './accept';
export * from './arrived';
export * from './changes';
export * from './impossible';
export { quietRepeat } from './repeats';
export * from './resolveRevision';
export { isSuperseded } from './unresolved';
