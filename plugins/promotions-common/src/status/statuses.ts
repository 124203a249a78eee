/** All states of a stage, the worst first. @public */
export const STAGE_STATUSES = [
  'unhealthy',
  'deployFailed',
  'verificationFailed',
  'promotionFailed',
  'tasksFailed',
  'rolledBack',
  'drifted',
  'promoting',
  'deploying',
  'verifying',
  'finishing',
  'running',
  'verified',
  'empty',
  'passesOn',
] as const;

/** How a stage is, in one word. @public */
export type StageStatus = (typeof STAGE_STATUSES)[number];
