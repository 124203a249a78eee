export * from './accept';
export * from './arrived';
export * from './changes';
export * from './impossible';
export * from './resolveRevision';
export { isSuperseded } from './unresolved';
