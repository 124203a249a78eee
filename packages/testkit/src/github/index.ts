export { refuse } from './api/responses';
export * from './SimulatedGithub';
export type { SimulatedRepository } from './SimulatedRepository';
export * from './TestGithub';
