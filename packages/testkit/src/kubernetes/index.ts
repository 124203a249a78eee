export * from './applications';
export * from './mergePatch';
export type { ApplicationOptions } from './deployedApplication';
export * from './SimulatedArgoCdApi';
