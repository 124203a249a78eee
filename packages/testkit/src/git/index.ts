export * from './Remote';
