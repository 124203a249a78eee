export * from './check';
export * from './entities';
export * from './environment';
export * from './host';
export * from './parse';
