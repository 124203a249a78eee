export * from './effects';
export * from './messages';
export * from './objections';
export * from './stopping';
export { copyDestinations } from './withdrawal';
export * from './earlierRollbacks';
