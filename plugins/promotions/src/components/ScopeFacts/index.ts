export * from './ScopeFacts';
export * from './ReachFold';
