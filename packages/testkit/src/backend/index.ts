export * from './registerModules';
export * from './startBackend';
