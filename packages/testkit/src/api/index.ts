export * from './stages';
export * from './testApi';
