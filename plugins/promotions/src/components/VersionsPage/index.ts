export * from './VersionsPage';
