export * from './customKinds';
export * from './editorSchema';
export * from './excerpts';
export * from './findWarnings';
export * from './storedPaths';
export { readsDigest } from './tagOnly';
export * from './validateDocument';
