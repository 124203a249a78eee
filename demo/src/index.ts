export * from './git-server';
export * from './registry';
export { git } from './shared/git';
export { HttpBackend } from './git-server/httpBackend';
export { releaseFleet } from './releases/fleet';
