export * from './actingAuth';
export * from './discovery';
export * from './documentReader';
export type { LogEntry } from './RecordingLogger';
export * from './registerModules';
export * from './startBackend';
export * from './fakeDate';
export { loadSeparateCopy } from './loadSeparateCopy';
