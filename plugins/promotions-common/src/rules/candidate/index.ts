export * from './automation';
export * from './changeLimit';
export * from './decideForApprovers';
export * from './failures';
export * from './selectCandidates';
export * from './suggestFreight';
export * from './whyNot';
export { isStarved } from './progress';
export * from './policyObstacle';
