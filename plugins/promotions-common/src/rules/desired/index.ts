export * from './actualVersion';
export * from './declaredWrites';
export * from './drift';
export * from './fieldChanges';
export * from './outsideChanges';
export * from './publicValues';
export * from './targetFacts';
export * from './versionsHeld';
