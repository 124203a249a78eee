export * from './effects';
export * from './messages';
export * from './objections';
export * from './stopping';
export * from './earlierRollbacks';
