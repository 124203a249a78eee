export * from './rootLogger';
