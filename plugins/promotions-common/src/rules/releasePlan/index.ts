export * from './binding';
export * from './changes';
export * from './missingPlans';
export * from './pending';
export * from './releasePlan';
export * from './rejections';
export * from './requests';
