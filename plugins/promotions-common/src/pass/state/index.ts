/*
 * State transitions of a pipeline. Each function returns the updated snapshot.
 * All changes are defined here; the store only persists the difference between
 * two snapshots.
 */
export * from './adoption';
export * from './appended';
export * from './conditions';
export * from './desiredStates';
export * from './facts';
export * from './freight';
export * from './stays';
export * from './work';
