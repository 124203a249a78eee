/**
 * What the frontend plugin uses beyond the public API. This entry point can
 * change in any version.
 *
 * @packageDocumentation
 */
export { conditionName } from './document/checkTypes';
export { hasPassed } from './execution/lifecycle/phase';
export {
  isReleaseInProgress,
  releaseOutcome,
} from './execution/lifecycle/release';
export { failureCause } from './execution/steps/cause';
export { stepName } from './execution/steps/name';
export { STEPS_THAT_WAIT_FOR_MERGE } from './execution/steps/phase';
export {
  stepChangeRequests,
  stepCommits,
  stepJobUrl,
} from './execution/steps/publishedChanges';
export { findSuperseded, supersededBy } from './execution/steps/superseding';
export { writesOf } from './execution/steps/writes';
export { escapeForgeText } from './expression/forgeText';
export { isWebAddress } from './expression/linkUrl';
export { byUrgency } from './findings/byUrgency';
export { mentionedFreight } from './findings/namesInStage';
export { wayBack } from './findings/possibleActions';
export { released } from './findings/projections';
export { isReleasingRolledBack } from './findings/queuedRollback';
export { omitRepeats, quotesCondition } from './findings/repeats';
export { requestKind } from './findings/requestKinds';
export { backoffDelay } from './lib/backoff';
export { type CsvRows, toCsv } from './lib/csv';
export { changeRequestIn } from './lib/forges/changeRequests';
export { isRecord } from './lib/isRecord';
export { replaceNames } from './lib/replaceNames';
export {
  authorAfterBy,
  entityName,
  messageParts,
  sentence,
  firstSentence,
  withCause,
  withoutBackticks,
} from './lib/sentences';
export { ENGINE_ACTOR, permissionToLift } from './model/actors';
export {
  DEFAULT_ROLLBACK_TRIGGERS,
  ROLLBACK_TRIGGERS,
  type RollbackTrigger,
} from './model/administration';
export {
  ARGOCD_ANNOTATIONS,
  GENERATED_REF,
  KUBERNETES_ANNOTATIONS,
} from './model/annotations';
export { canaryKey, hasCanaryDetails } from './model/canary';
export { type Investigation, type StageChange } from './model/change';
export { type HeldLock } from './model/clearance';
export {
  goodStatus,
  isFailing,
  isPresentRollback,
  isRollback,
} from './model/conditionTypes';
export { isOpen } from './model/decision';
export { type KnownAction, type KnownFinding } from './model/finding';
export { type ActionKind, isCanaryAdvice } from './model/findingActions';
export {
  FINDINGS,
  type FindingKind,
  getTraits,
  isAtRest,
  isInGroup,
  isProblem,
  needsAttention,
} from './model/findingKinds';
export { type StageTone } from './model/findingTraits';
export { isLiveRequest } from './model/request';
export { targetHealth } from './model/targetHealth';
export {
  type TimelineKind,
  type TypedTimelineEntry,
} from './model/timelineData';
export {
  describeMissingArtifacts,
  isArtifactWait,
  listMissingArtifacts,
} from './rules/availability/missingArtifacts';
export {
  creatorOf,
  hasApprovalExpired,
  isSelfApproval,
} from './rules/decision/approvals';
export { canOverride, needsOverride } from './rules/decision/overridable';
export { isStepApprovalId } from './rules/decision/stepApprovals';
export { jointDecision } from './rules/decision/together';
export {
  driftedTargets,
  hasDrift,
  outsideChangeIn,
} from './rules/desired/drift';
export { outsideChangeMessage } from './rules/desired/outsideChanges';
export { memberDecisions } from './rules/memberDecisions';
export {
  type Warning,
  kindOfWarning,
  warningMessage,
  warningsToForce,
} from './rules/objections/messages';
export {
  type Objection,
  findEffect,
  objectionsInStatus,
} from './rules/objections/objections';
export { isReleasedIn } from './rules/retraction';
export { isRetryable } from './rules/retryable';
export { hasReturned } from './rules/rollbackMarks';
export { findDecidingTarget } from './serving/describe';
export { mergeHeld, replacedVersion } from './serving/held';
export { hasGeneratedAlias } from './versions/alias';
export { declaredOrigin, mainOrigins } from './versions/alternatives';
export {
  type PromotionClass,
  classifyPromotion,
} from './versions/classifyPromotion';
export { freightColor } from './versions/color';
export { freightMadeAt } from './versions/compare';
export { toGoal } from './versions/goal';
export { promotedVersion } from './versions/move';
export { displayVersion, freightVersions, memberName } from './versions/name';
export { plainVersion } from './versions/revision';
export {
  isRollbackPromotion,
  promotionNoun,
  rolledBackBy,
} from './versions/rollbackPromotion';
export { awaitedStages } from './views/status/awaitedStages';
export {
  adviceOf,
  findAbortForRollback,
  findingsOf,
} from './views/status/boardFindings';
export { listDepartures } from './views/status/departures';
export { findLikelyFailure } from './views/status/findLikelyFailure';
export {
  type MatrixFinding,
  type MatrixState,
  behindOf,
  matrixStatesOf,
  needsListing,
  pipelineStatesOf,
} from './views/status/matrixStates';
export {
  READINESS_TITLES,
  awaitsFirstPromotion,
} from './views/status/readiness';
export { type RootCause, rootCauses } from './views/status/rootCauses';
export { evaluateWindows } from './windows/evaluateWindows';
export { dateIn } from './windows/month';
export { scheduleProblem } from './windows/problems';
export { windowWarnings } from './windows/warnings';
export { REQUIREMENT_TRAITS } from './model/gates';
export { failedPhase } from './execution/attempts/classifyAttempt';
export { isTrainOpen, MAX_TRAIN_MEMBERS } from './model/train';
export { hasLanded } from './execution/attempts/hasLanded';
export { isSameFreight } from './rules/trains/membership';
