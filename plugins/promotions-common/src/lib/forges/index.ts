export * from './addresses';
export * from './changeRequests';
export * from './links';
export * from './repositoryName';
export * from './sameRepository';
