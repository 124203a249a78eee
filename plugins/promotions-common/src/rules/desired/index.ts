export * from './declaredWrites';
export * from './drift';
export * from './outsideChanges';
