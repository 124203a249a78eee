export * from './figures';
export * from './record';
