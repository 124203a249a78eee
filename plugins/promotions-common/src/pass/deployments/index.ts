export * from './accept';
export * from './arrived';
export * from './changes';
export * from './impossible';
export * from './resolveRevision';
export * from './sightings';
export { isSuperseded } from './unresolved';
