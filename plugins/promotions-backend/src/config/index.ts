export { warnOfPolicies, warnOfUnknownEnvironments } from './rules';
export type { AskConfig } from './ask';
export { readConfig } from './readConfig';
export type { PromotionsConfig, Sender } from './readConfig';
export { namingUnsetVariables } from './unsetVariables';
export type { EventTopic } from './senders';
export { warnOfSuspiciousKeys } from './suspiciousKeys';
