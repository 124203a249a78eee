/**
 * The pure planner, for tests and benchmarks. Unlike the rest of the backend, it
 * also runs in a browser. This entry point can change in any version.
 *
 * @packageDocumentation
 */
export { deliveryFigures, emptyTally } from './delivery/figures';
export { stageFacts } from './findings/collectFacts';
export { stageFindings } from './findings/stageFindings';
export {
  type UntypedPassChanges,
  applyToSnapshot,
  noChanges,
} from './pass/changes';
export { type CheckRequest } from './pass/checks';
export { type FindingNotification } from './pass/incidents';
export { planPass } from './pass/planPass';
export { newPromotion, promotionSteps } from './pass/promotions';
export { abortRun, rerunRun } from './pass/reruns';
export { withDesiredState } from './pass/state/desiredStates';
export {
  type ApprovalKey,
  withApproval,
  withOverrides,
  withoutApproval,
  withoutHold,
  withoutOverride,
} from './pass/state/facts';
export {
  type FreightInStage,
  changeFreight,
  withBaseline,
  withClearing,
  withRejection,
  withoutClearing,
  withoutRejection,
} from './pass/state/freight';
export { withHealthChecks } from './pass/state/stays';
export { hasPromotionEnded } from './pass/state/work';
export { abortedBy } from './steps/abort';
export { freightId } from './versions/freightId';
