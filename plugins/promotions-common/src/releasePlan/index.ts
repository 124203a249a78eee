export * from './changes';
export * from './releasePlan';
