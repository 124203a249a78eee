export { isStale, type PlanBound, withPlan } from './binding';
export { contentOf, planChanges } from './changes';
export * from './missingPlans';
export { planToRun } from './pending';
export {
  currentFacts,
  currentPlan,
  type ReleasePlan,
  releasePlan,
} from './releasePlan';
