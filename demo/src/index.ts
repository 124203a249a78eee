export * from './git-server';
export * from './registry';
export { git } from './shared/git';
