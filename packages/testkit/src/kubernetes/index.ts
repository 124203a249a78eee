export * from './applications';
export * from './mergePatch';
