export {
  configuredEnvironments,
  policyWarnings,
  environmentWarnings,
} from './rules';
export { readConfig } from './readConfig';
export type { PromotionsConfig } from './readConfig';
export { withUnsetVariableHints } from './unsetVariables';
export { suspiciousKeyWarnings } from './suspiciousKeys';
