export { warnOfPolicies, warnOfUnknownEnvironments } from './rules';
export { readConfig } from './readConfig';
export type { PromotionsConfig } from './readConfig';
export { namingUnsetVariables } from './unsetVariables';
export { warnOfSuspiciousKeys } from './suspiciousKeys';
