export * from './admin';
export * from './forward';
export * from './html';
export * from './http';
