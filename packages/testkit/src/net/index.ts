export * from './ports';
export * from './testServer';
