/**
 * Node.js library for modules of Promotions for Backstage.
 *
 * @packageDocumentation
 */
export * from './changeEvents';
export { argoCdPhase, argoCdRevisions } from './controllers/argocd';
export type { ArgoCdFacts } from './controllers/argocdFacts';
export { type FluxOutcome, fluxOutcome } from './controllers/flux';
export * from './durationField';
export * from './errors';
export * from './extensions';
export * from './files/folders';
export {
  changeOutput,
  MAX_FILE,
  noSuchFile,
  readTextFile,
  type TextFile,
  writeTextFile,
} from './files/textFile';
export * from './files/walk';
export * from './forges';
export * from './ForgeApi';
export * from './attribution';
export * from './histories';
export * from './outbound';
export * from './ownRepository';
export * from './owner';
export * from './programs';
export * from './pullRequests';
export * from './readDuration';
export { safePath } from './safePath';
export * from './sources';
export * from './steps';
export * from './workingDirectory';
export * from './ForgeDialect';
