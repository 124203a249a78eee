export { isStale, type PlanBound, withPlan } from './binding';
export * from './changes';
export * from './missingPlans';
export { planToRun } from './pending';
export * from './releasePlan';
