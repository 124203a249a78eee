/**
 * What the backend, its modules and the command line use beyond the public API.
 * This entry point can change in any version.
 *
 * @packageDocumentation
 */
export { operations } from './api/operations';
export { type PermissionCheck } from './api/operations/PermissionCheck';
export {
  type Operation,
  type OperationTypes,
} from './api/operations/operation';
export { VERSION_HEADER } from './api/operations/service';
export { artifactInputSchema } from './api/schemas/freight';
export { freezeSelectionInputSchema } from './api/schemas/administration';
export { normalizeApprover } from './document/approvers';
export {
  type Controller,
  EXTERNAL_CHECK_TYPES,
  controllerCheckType,
} from './document/checkTypes';
export {
  hasTemplate,
  missingGrants,
  renderKnown,
} from './document/checks/configuration';
export { unknownKind } from './document/checks/resolveKind';
export { declaredChecks, earlyWatches } from './document/controllerChecks';
export { SYNC_STEPS } from './document/controllerSteps';
export { effectiveConfig } from './document/effectiveConfig';
export { compares } from './document/gates/condition/comparison';
export { GIT_STEP, SET_IMAGE_STEP } from './document/gitSteps';
export {
  CONDITION_TYPE_HELP,
  CONDITION_TYPE_PATTERN,
  NAME_HELP,
  NAME_PATTERN,
  REPORTED_CONDITIONS,
  USES_PATTERN,
} from './document/names';
export {
  normalizePipeline,
  normalizeStage,
  toConditionWatch,
} from './document/normalize';
export { type BundleDocuments, expandSteps } from './document/normalizeSteps';
export { moduleOf } from './document/ownKinds';
export { parsePipelineDocumentInSlices } from './document/parse';
export {
  type ParseGatesOptions,
  parseGates,
  parseTimeWindows,
} from './document/parseGates';
export {
  type NamedPlaces,
  knownSteps,
  knownValues,
  placesNamed,
  stepValues,
} from './document/referencedPlaces';
export { CLONE_SOURCE, isSourceClone } from './document/renderSteps';
export { type BundleDocument } from './document/schema/bundles';
export { MAX_STAGES } from './document/schema/pipeline';
export { type PromotionDocument } from './document/schema/promotion';
export { mergeFields, pullRequestFields } from './document/schema/pullRequests';
export { type StepDocument } from './document/schema/steps';
export { strategySteps } from './document/strategies';
export { checkTagRule, tagRuleFields } from './document/tagPattern';
export {
  PipelineTemplate,
  type RenderedTemplate,
} from './document/templates/PipelineTemplate';
export {
  FROM_TEMPLATE,
  assignmentsOf,
  chooseTemplate,
  templateOf,
} from './document/templates/choose';
export { documentDifferences } from './document/templates/differences';
export {
  annotationOf,
  pipelineNamesOf,
  refOf,
} from './document/templates/entity';
export { formatOfFile } from './document/updateStep';
export { withCustomKinds } from './document/validation/customKinds';
export { editorSchema } from './document/validation/editorSchema';
export { entityPredicate } from './document/validation/entityPredicate';
export { excerptOffset, withExcerpts } from './document/validation/excerpts';
export { findWarnings } from './document/validation/findWarnings';
export { readsDigest } from './document/validation/tagOnly';
export {
  parseForEntity,
  validateDocument,
} from './document/validation/validateDocument';
export { evaluateTargets } from './execution/lifecycle/deploy';
export { findExpectedWait } from './execution/lifecycle/expectedWait';
export {
  MAX_RELEASE_AGE_MS,
  OTHER_CHANGE,
  healthConditions,
  healthGracePeriod,
  healthTypes,
} from './execution/lifecycle/health';
export { isRunOf } from './execution/lifecycle/isRunOf';
export {
  aggregatePhase,
  aggregateRun,
  hasPassed,
} from './execution/lifecycle/phase';
export {
  type PodEvidence,
  assessPods,
  findRecoveryEnd,
} from './execution/lifecycle/pods';
export { promotionOfRun, reportDeadline } from './execution/lifecycle/redeploy';
export {
  failedState,
  isReleaseInProgress,
  presentPhase,
  releaseOutcome,
  releaseRun,
} from './execution/lifecycle/release';
export { trackChanges } from './execution/lifecycle/reportedChanges';
export {
  type Possible,
  canAbort,
  canRerun,
  rerunOf,
  verificationFailedAt,
} from './execution/lifecycle/rerun';
export {
  type RunOutcome,
  declaredTasks,
  evaluateRun,
  isRunOver,
  isVerifiedIn,
} from './execution/lifecycle/run';
export {
  driftOf,
  reportExpecting,
  versionReported,
  withReport,
  withoutDrift,
} from './execution/lifecycle/targetReports';
export {
  TASK_PHASES,
  hasFailedTask,
  isUnfinished,
  nameOf,
  tasksOf,
  timeoutMessage,
  verificationEndsAt,
} from './execution/lifecycle/tasks';
export {
  findBlocker,
  isBlockedReport,
  mayBreakManifests,
} from './execution/releases/blockers';
export { type StageCanary, listCanaries } from './execution/releases/canaries';
export {
  type Failure,
  isApplyFailure,
  listFailures,
  selectChecks,
} from './execution/releases/failures';
export {
  APPLIED,
  MIN_ALERT_DELAY_MS,
  findAlertDelay,
  findAtLanding,
  isPassing,
  listApplyFailures,
  listHealthFailures,
  trackLanding,
} from './execution/releases/healthFailures';
export {
  type Release,
  findLatestRelease,
  findLeftOpen,
  findDeployingRelease,
  hasEnteredAfter,
  hasOrigin,
  listOpenReleases,
  listReleases,
  newestStartedFirst,
} from './execution/releases/releases';
export {
  type StageRecords,
  readStageRecords,
} from './execution/releases/stageRecords';
export { failureCause, stepCause } from './execution/steps/cause';
export { proposingStep } from './execution/steps/effects';
export {
  type LandedSteps,
  desiredStateAfter,
  findLanding,
  findRolloutProblem,
  hasRolloutFailed,
  isHarmless,
  mayBuildArtifacts,
} from './execution/steps/landing';
export {
  type StepLimits,
  pausesTimeout,
  retryDelay,
  stepLimits,
  timesOutAt,
  whyAbandoned,
} from './execution/steps/limits';
export { allowMissingDigests } from './execution/steps/missingDigests';
export { stepName } from './execution/steps/name';
export {
  LONG_NUMBERS,
  SEALED_OUTPUT,
  type SealedOutput,
  outputsAt,
  sealedOutputOf,
  stepOutputs,
  withoutSealedOutput,
} from './execution/steps/outputs';
export {
  STEPS_THAT_WAIT_FOR_MERGE,
  type StepOutcome,
  continuesOnError,
  endedBefore,
  fatalFailure,
  hasEnded,
  hasFailedStep,
  isFailureIgnoredAt,
  nextStepAction,
  promotionPhase,
  targetPhases,
  targetStartedAt,
  waitsForMerge,
  worstOf,
} from './execution/steps/phase';
export {
  madeBySteps,
  stepChangeRequests,
  stepCommits,
  stepJobUrl,
} from './execution/steps/publishedChanges';
export {
  awaitsPerson,
  findAwaitedPullRequests,
  isOpenPullRequest,
  wasClosedUnmerged,
} from './execution/steps/pullRequests';
export { listRollbackTriggers } from './execution/steps/rollbackTriggers';
export {
  type StepPlace,
  enclosingBundles,
  enclosingScopes,
  isBelow,
  isCondition,
  isWithin,
  pathOf,
  placeOfBundle,
  placeOfStep,
} from './execution/steps/scope';
export {
  CONTROLLER_STEPS,
  WATCHING_STEPS,
  findSuperseded,
  findSuperseders,
  isSuperseding,
  supersededBy,
  supersedingActor,
  yieldsTo,
  yieldsToRollback,
} from './execution/steps/superseding';
export {
  type StepWork,
  definitionsOf,
  promotionVariables,
  stepVariables,
  templateScopes,
  variablesForCondition,
} from './execution/steps/variables';
export {
  isPublished,
  isSameBranch,
  writeOn,
  writesOf,
} from './execution/steps/writes';
export { ExpressionError } from './expression/ExpressionError';
export { attempt } from './expression/attempt';
export {
  type Comparison,
  comparisonsOf,
  thresholdsOf,
} from './expression/comparisons';
export {
  type ExpressionScope,
  checkExpression,
  evaluateExpression,
  findMissingField,
} from './expression/evaluate';
export { escapeForgeText, renderForgeText } from './expression/forgeText';
export { artifactsContext, freightContext } from './expression/freightContext';
export { gateContext, pipelineContext } from './expression/gateContext';
export { stepConditionScopeIn, stepScopeIn } from './expression/scopes';
export { PARAMETERS } from './expression/secrets';
export { FREIGHT_FIELDS, sourceVariables } from './expression/sourceVariables';
export {
  fieldsWithSecrets,
  secretFieldRefusal,
  stepSecrets,
} from './expression/stepSecrets';
export { type Expr, parseExpression } from './expression/syntax';
export {
  renderTemplate,
  templateExpressions,
  templateSecrets,
} from './expression/template';
export {
  ANY_MEMBER,
  memberNames,
  pathsOf,
  variablesOf,
} from './expression/uses';
export {
  type Check,
  type Draft,
  aboutPromotion,
  currentIds,
  draft,
  namesCheck,
} from './findings/Draft';
export { approvalFacts } from './findings/approvalFacts';
export {
  assessRollback,
  findDoubt,
  followsRelease,
  isOfOtherWorkload,
  isPending,
} from './findings/assessment/assess';
export {
  describeDoubt,
  investigate,
  withContext,
} from './findings/assessment/describe';
export { byUrgency } from './findings/byUrgency';
export { CLOCK_SKEW_MS, listHistories } from './findings/changes/arrivals';
export { nameChange } from './findings/changes/listChanges';
export {
  type ChangeQuery,
  REREAD_MS,
  listChangeQueries,
  needsInvestigation,
} from './findings/changes/queries';
export { classifyCanary } from './findings/classifyCanary';
export { completeFinding } from './findings/completeFinding';
export { detailsOf, withDetails } from './findings/explanations';
export {
  findMissingRules,
  findReadError,
  hasInvalidRule,
  hasRecovered,
  isOvertaken,
} from './findings/factPredicates';
export { stageLinks } from './findings/links';
export { nameInStage } from './findings/namesInStage';
export { awaitsUser, mayBeStuck, wayBack } from './findings/possibleActions';
export { matrixFields, stageState } from './findings/projections';
export { findQueuedRollback } from './findings/queuedRollback';
export {
  objectionDuring,
  objectionIn,
  objectionTo,
} from './findings/recordedObjections';
export { omitRepeats } from './findings/repeats';
export { KINDS_BY_STATE, requestKind } from './findings/requestKinds';
export {
  type DryRun,
  type StageFacts,
  lastOfEachKind,
} from './findings/stageFacts';
export {
  describeUnreached,
  listUnreachedTargets,
} from './findings/unreachedTargets';
export { backoffDelay } from './lib/backoff';
export { runToEnd } from './lib/budget';
export { FULL_COMMIT_HASH } from './lib/commitHash';
export { describeMissingTls } from './lib/describeMissingTls';
export {
  type LongNumber,
  isExactNumber,
  isJsonNumber,
  isLongNumber,
  parseExactJson,
  stringifyExactJson,
  toLongNumber,
} from './lib/exactJson';
export {
  canonicalUrl,
  lenientPath,
  repositoryKey,
  resolvedPath,
} from './lib/forges/addresses';
export { changeRequestIn, changeRequestsOf } from './lib/forges/changeRequests';
export { isSameRepository, toHttpUrl } from './lib/forges/sameRepository';
export { hashText } from './lib/hashText';
export { isRecord } from './lib/isRecord';
export { type KeySegment, invalidKeyMessage, splitKey } from './lib/keyPath';
export { memoize } from './lib/memoize';
export { own } from './lib/own';
export { recognizeAcrossCopies, shareAcrossCopies } from './lib/packageCopies';
export { pathSegments } from './lib/pathSegments';
export {
  ABORTED_BY_PAUSE,
  AUTOMATION_PAUSED,
  predatesPause,
} from './lib/pause';
export { replaceNames } from './lib/replaceNames';
export {
  describeLastResult,
  endingVerb,
  entityName,
  formatList,
  instantName,
  parenthetical,
  personName,
  sentence,
  firstSentence,
  withCause,
  withoutBackticks,
} from './lib/sentences';
export {
  didYouMean,
  editDistance,
  formatCodeList,
  suggest,
} from './lib/suggest';
export {
  compareInstants,
  compareText,
  toInstant,
  toMillis,
} from './lib/time/instant';
export { type AccessProblem } from './model/accessProblem';
export {
  ENGINE_ACTOR,
  isManualHold,
  permissionToLift,
  policyActor,
} from './model/actors';
export {
  ROLLBACK_TRIGGERS,
  type RollbackTrigger,
} from './model/administration';
export {
  ARGOCD_ANNOTATIONS,
  GENERATED_REF,
  IMAGE_ANNOTATION,
  KUBERNETES_ANNOTATIONS,
} from './model/annotations';
export {
  type Appended,
  type EndedStay,
  type NewPromotion,
  type NewTask,
  type NewTransition,
  type SettledEvent,
} from './model/appended';
export {
  type Canary,
  type CanaryAction,
  canaryPosition,
  describeCanary,
  hasCanaryDetails,
  isStoppable,
} from './model/canary';
export {
  type AppliedChange,
  type ChangeCommit,
  type ChangeDetails,
  type ChangeReading,
  type ChangeWriter,
  type Investigation,
  MAX_APPLIED_CHANGES,
  type StageChange,
} from './model/change';
export {
  type CheckAnswer,
  type DependencyState,
  type HeldLock,
  type PeopleDirectory,
  type Wait,
} from './model/clearance';
export { EXPIRED, conditionAt } from './model/conditionAt';
export {
  isInGracePeriod,
  isPresentRollback,
  isRollback,
} from './model/conditionTypes';
export { isOpen } from './model/decision';
export {
  type CommitReading,
  type FieldReading,
  type StoredDesiredState,
  type WritePlace,
} from './model/desiredState';
export { type EntityFilter, toEntityFilter } from './model/entityFilter';
export { type PendingEvent } from './model/event';
export {
  ROLLOUT_ANALYZING,
  ROLLOUT_PAUSED,
  SYNC_WINDOW_CLOSED,
  expectedWaitOf,
} from './model/expectedWait';
export {
  DOWNTIME,
  type Incident,
  type KnownFinding,
  approvalIncidentKey,
} from './model/finding';
export { ACTIONS, type ActionKind, fillIn } from './model/findingActions';
export {
  FINDINGS,
  FINDING_KINDS,
  type FindingKind,
  getTraits,
  isAtRest,
  isInGroup,
  isProblem,
  needsAttention,
} from './model/findingKinds';
export {
  NOTIFICATION_KINDS,
  type NotificationKind,
  type ProblemEnd,
} from './model/findingTraits';
export { type EvidenceGap } from './model/freight';
export {
  type HealthFailure,
  type Landing,
  rolloutState,
} from './model/landing';
export { isControlFlow } from './model/pipeline';
export { type MergeBlocker, stallOf } from './model/problem';
export {
  type PromotedRevision,
  type PromotionFacts,
  type PromotionPlan,
} from './model/promotion';
export {
  type RequestState,
  isDismissedRequest,
  isLiveRequest,
} from './model/request';
export { type NoWayBack } from './model/rollback';
export {
  AGREEMENTS,
  DEPLOYMENT_PAUSED,
  type TargetVersions,
  type Workload,
} from './model/serving';
export {
  type AutoRollback,
  type EarlierRelease,
  type PipelineSnapshot,
  type SnapshotGaps,
} from './model/snapshot';
export { type EarlierStay, type TaskPlan } from './model/stage';
export {
  describeExternal,
  takesPromotions,
  withDescribingSteps,
} from './model/stageRole';
export {
  type TargetHealth,
  findUnhealthySince,
  targetHealth,
  withHealthHistory,
} from './model/targetHealth';
export {
  type ByKind,
  type EntryFields,
  type NewTimelineEntry,
  type TimelineData,
  type TimelineKind,
  type TypedTimelineEntry,
} from './model/timelineData';
export { fleetEnvironment } from './rules/administration/fleetEnvironment';
export {
  followRename,
  formerRefsOf,
  withFormerNames,
} from './rules/administration/renames';
export {
  type RuledStage,
  type StageRules,
  matchingStages,
  rulesFor,
  rulesForEntity,
} from './rules/administration/rules';
export { assessAvailability } from './rules/availability/assess';
export { evaluateAvailability } from './rules/availability/evaluateAvailability';
export {
  deploysCommits,
  describeMissingArtifacts,
  includesArtifact,
  isArtifactWait,
  listMissingArtifacts,
} from './rules/availability/missingArtifacts';
export { sameArtifactsNote } from './rules/availability/rejections';
export {
  baselineDestination,
  baselineIn,
  isAdoptedIn,
  isOnlyBaseline,
} from './rules/baseline';
export {
  findHold,
  hasAutoPromotion,
  whyNotAutomatic,
  withoutPipelinePauses,
} from './rules/candidate/automation';
export { changeLimit } from './rules/candidate/changeLimit';
export {
  decideForApprovers,
  setForApprovers,
} from './rules/candidate/decideForApprovers';
export { stageFailures } from './rules/candidate/failures';
export { findPolicyObstacle } from './rules/candidate/policyObstacle';
export { findPolicyWait } from './rules/candidate/policyWait';
export { isStarved } from './rules/candidate/progress';
export { selectCandidates } from './rules/candidate/selectCandidates';
export { suggestFreight } from './rules/candidate/suggestFreight';
export { nextTogether } from './rules/candidate/together';
export {
  labeledRequirementMessage,
  mayNotEnter,
} from './rules/candidate/whyNot';
export { nothingDeployed } from './rules/conditions/nothingDeployed';
export {
  conditionVersion,
  listPromoted,
  refersToFreight,
} from './rules/conditions/version';
export { conditionWhileEmpty } from './rules/conditions/whileEmpty';
export {
  creatorOf,
  hasApprovalExpired,
  isSelfApproval,
  requesterOf,
} from './rules/decision/approvals';
export { type Decider, createDecider, decide } from './rules/decision/decide';
export { FreightEvaluator, stageEvaluators } from './rules/decision/evaluate';
export {
  canonicalJson,
  fingerprint,
  gateFingerprint,
} from './rules/decision/fingerprint';
export { findApproval } from './rules/decision/gateDecisions';
export {
  type IsHidden,
  type NamedStage,
  hideStages,
  stagesOfGate,
  stagesOfRequirement,
} from './rules/decision/hideStages';
export { listClosedGates, mergeBlockers } from './rules/decision/mergeBlockers';
export {
  PIPELINE_ARCHIVED,
  describeRemoval,
  whyRulesAreMissing,
} from './rules/decision/missingRules';
export {
  needsOverride,
  requirementsToOverride,
} from './rules/decision/overridable';
export { overridesInForce } from './rules/decision/overrides';
export { localRequirementMessage } from './rules/decision/redactedMessage';
export { returnsTo } from './rules/decision/returning';
export { type StageGate, stageGates } from './rules/decision/stageGates';
export {
  APPROVAL_STEP,
  type StepApproval,
  type StepApprovalSpec,
  decideStepApproval,
  evaluateStepApproval,
  findStepApproval,
  isStepApprovalId,
  stepApprovalId,
  stepApprovals,
} from './rules/decision/stepApprovals';
export { evaluateStepCondition } from './rules/decision/stepConditions';
export { decideTogether } from './rules/decision/together';
export { describeUnrestored } from './rules/decision/unrestoredArtifacts';
export {
  acceptUpstreamFailure,
  awaitsUpstream,
  isMergeAwaitingUpstream,
} from './rules/decision/upstreamWait';
export {
  type DeclarationsOf,
  type DeclaredWrite,
  declaredWrites,
  variablesIn,
} from './rules/desired/declaredWrites';
export {
  driftCause,
  driftedTargets,
  hasDrift,
  outsideChangeIn,
  unpromotedInGit,
} from './rules/desired/drift';
export {
  isReplacedOutside,
  outsideChangeMessage,
  runningInstead,
  whyBehindGit,
  whyProtected,
} from './rules/desired/outsideChanges';
export {
  type MissingEvidence,
  assessEvidence,
  findMissingEvidence,
  isObservable,
} from './rules/evidence/assessEvidence';
export { isUnproven } from './rules/evidence/upstreamEvidence';
export { findExcludedTags } from './rules/excludedTags';
export { finalStages } from './rules/finalStages';
export { isAccessProblem } from './rules/gates/access';
export {
  APPROVAL_OBSTACLES,
  approvalObstacle,
  isRejection,
} from './rules/gates/approval/obstacle';
export { isAbsentComponent } from './rules/gates/dependency';
export { freezeLabel, isFreezeOver } from './rules/gates/freeze';
export { isSetupProblem } from './rules/gates/setup';
export { windowStatus } from './rules/gates/window';
export { assessMove } from './rules/goingBack';
export { isMuted } from './rules/isMuted';
export { snapshotIndex } from './rules/lookup/SnapshotIndex';
export { isApprover, resolveApprovers } from './rules/lookup/approvers';
export { freightById, newestByOrigin } from './rules/lookup/lists';
export { memberDecisions } from './rules/memberDecisions';
export { findRolledBackBetween } from './rules/objections/earlierRollbacks';
export { EFFECTS, type ObjectionKind } from './rules/objections/effects';
export {
  describeObjection,
  describeWithoutStage,
  kindOfWarning,
  listCautions,
  stopReason,
  warningsToForce,
} from './rules/objections/messages';
export {
  findEffect,
  isSuspect,
  objectionsInStatus,
  objectionsTo,
} from './rules/objections/objections';
export { reintroductions } from './rules/objections/reintroductions';
export {
  firstObjection,
  isAfterRequest,
  objectionsSince,
  stoppingObjection,
} from './rules/objections/stopping';
export {
  findUnhealthyStages,
  isScaledToZero,
  wantsPodsOf,
} from './rules/objections/upstreamHealth';
export { copyDestinations } from './rules/objections/withdrawal';
export { promotionName } from './rules/promotionName';
export { isStale, withPlan } from './rules/releasePlan/binding';
export { contentOf, planChanges } from './rules/releasePlan/changes';
export { taskSteps } from './rules/releasePlan/definition';
export {
  expressionsIn,
  inputPathsOf,
  readsEditableFreight,
  readsEditableOrigins,
  stageExpressions,
  stepExpressions,
  valuesAt,
} from './rules/releasePlan/inputs';
export { withMissingPlans } from './rules/releasePlan/missingPlans';
export { type PlanToRun, planToRun } from './rules/releasePlan/pending';
export {
  withEnvironment,
  withRejectionsBound,
} from './rules/releasePlan/rejections';
export {
  currentFacts,
  currentPlan,
  planDefinition,
  releasePlan,
} from './rules/releasePlan/releasePlan';
export {
  changesSinceRequest,
  hasPlanChanged,
  isAutomaticPromotion,
  withRequestsBound,
} from './rules/releasePlan/requests';
export {
  isReleasedIn,
  markRetracted,
  whyNotRetractable,
} from './rules/retraction';
export { isRetryable, whyNotRetryable } from './rules/retryable';
export {
  describeRollbackByHand,
  hasReturned,
  isByHand,
  markOf,
  withMark,
  withRollbackMarks,
  withoutMark,
} from './rules/rollbackMarks';
export { isUnsynced } from './serving/agreement';
export { describePods, findDecidingTarget } from './serving/describe';
export { isEndedCheck } from './serving/endedChecks';
export { desiredStateViews, desiredStatesOf, findInGit } from './serving/git';
export {
  heldName,
  holdsExactly,
  mergeHeld,
  replacedVersion,
} from './serving/held';
export { type ImageComparer, listImageComparers } from './serving/images';
export { listFailingEdits, listUnsettledImages } from './serving/observations';
export { areNewPodsFailing, isRolling, summarizeNewest } from './serving/pods';
export {
  type StageServing,
  hasFailingPods,
  hasInitialMismatch,
  readGiven,
  readServing,
  replacedIn,
  toServingView,
} from './serving/readServing';
export {
  allReports,
  findApplied,
  hasApplied,
  hasDeployedUnknown,
  hasUnknownVersion,
  isOverridden,
  reportAbout,
  targetStatesOf,
} from './serving/reports';
export { findBlockingPods } from './serving/stuckWorkloads';
export { readVersionFacts } from './serving/versionFacts';
export { freeAlias, generateAlias, hasGeneratedAlias } from './versions/alias';
export {
  type OriginKey,
  declaredOrigin,
  isAlternative,
  isRequestOf,
  mainOrigins,
  originKey,
  requestFor,
} from './versions/alternatives';
export {
  type PromotionClass,
  type ReplaceableVersions,
  classifyPromotion,
  differsInMarks,
  toRollback,
  whyNotJoin,
} from './versions/classifyPromotion';
export { nextFreightColor } from './versions/color';
export { freightMadeAt, freightOrder, latestTime } from './versions/compare';
export {
  fieldChanges,
  fieldId,
  withJoinedDigests,
} from './versions/fields/fieldChanges';
export { isPlaceholder } from './versions/fields/placeholders';
export {
  isPublicValue,
  withoutFileContents,
} from './versions/fields/publicValues';
export {
  findSingleValue,
  heldOrder,
  isFileHash,
  versionsHeld,
} from './versions/fields/versionsHeld';
export { type PromotionGoal, toGoal } from './versions/goal';
export { isUnlisted } from './versions/isUnlisted';
export {
  displayVersion,
  freightName,
  freightVersions,
  memberName,
  namesOfChange,
  setName,
  setNameIn,
  versionIn,
  versionsIn,
} from './versions/name';
export { originName } from './versions/origin';
export {
  type FreightNeed,
  MissingFreightError,
  hasFreight,
  requireAllFreight,
  requireFreight,
  requireNewerFreight,
} from './versions/partial';
export {
  type Rank,
  compareRanks,
  rankOf,
  versionRankOf,
} from './versions/ranks';
export {
  baseName,
  compareReference,
  imagesIn,
  parseReference,
  selectsVersion,
} from './versions/reference';
export {
  registryUrl,
  splitRepository,
  withoutScheme,
} from './versions/registryUrl';
export {
  artifactSlot,
  hasSameSlots,
  overwrittenFreight,
} from './versions/replaced';
export {
  commitOf,
  likenessTo,
  outsideLikeness,
  plainVersion,
  shortHash,
} from './versions/revision';
export {
  isRollbackPromotion,
  promotionNoun,
  promotionPhrase,
  markedBy,
  rolledBackBy,
} from './versions/rollbackPromotion';
export {
  NONE,
  artifactTerms,
  fullImageName,
  hasRegistry,
  hashTerm,
  isSameImage,
  repositoryWords,
  revisionTerms,
  splitImage,
  term,
} from './versions/search/terms';
export {
  currentSets,
  inStageOrder,
  timelineMembers,
  wasPromotedTogether,
} from './versions/sets';
export {
  type LeftOut,
  MAX_TRACKED_ARTIFACTS,
  groupLeftOut,
  unusedTags,
} from './versions/tags/exclusions';
export { type RankedTag, rankTags } from './versions/tags/rankTags';
export { selectRegistryTags } from './versions/tags/selectRegistryTags';
export {
  isInVersionRange,
  readVersion,
  readVersionRange,
} from './versions/version';
export {
  versionNumbers,
  versionText,
  versionsByArtifact,
} from './versions/versionChange';
export { versionScorer } from './versions/versionScorer';
export {
  type FindingsBoard,
  adviceOf,
  factsOnBoard,
  findAbortForRollback,
  findingsOf,
  whyNameVersion,
} from './views/status/boardFindings';
export { describeDeparture, listDepartures } from './views/status/departures';
export {
  type ExplainedCause,
  type StageExplanation,
  explainStage,
} from './views/status/explainStage';
export { findLikelyFailure } from './views/status/findLikelyFailure';
export {
  type MatrixFinding,
  type MatrixState,
  matrixStatesOf,
  needsListing,
  pipelineStatesOf,
} from './views/status/matrixStates';
export { namedFacts } from './views/status/namedFacts';
export { READINESS_TITLES } from './views/status/readiness';
export { type RootCauseOptions, rootCauses } from './views/status/rootCauses';
export { evaluateWindows } from './windows/evaluateWindows';
export { dateIn, daysOfMonth } from './windows/month';
export { type Span, openSpans } from './windows/spans';
export { windowWarnings } from './windows/warnings';
export { conditionFields } from './model/condition';

// The backend's declarations infer these types.
export type { StepWrite } from './execution/steps';
export type { ApprovalStep, AutoPromotion, MandatoryGate } from './model';
export { seesWorkloads } from './serving/describe';
export {
  classifyAttempt,
  failedPhase,
  hasFailedByItself,
  hasRunFailed,
} from './execution/attempts/classifyAttempt';
export { describeForwardOnly } from './model/stageRole';
export {
  isTrainOpen,
  MAX_TRAIN_MEMBERS,
  type TrainMembership,
} from './model/train';
export {
  assessTrain,
  type MemberDoubt,
  type MemberFacts,
  type TrainAssessment,
} from './rules/trains/assessTrain';
export {
  findMembership,
  isMetAtTurn,
  isSameFreight,
  lacksTurn,
} from './rules/trains/membership';
export { hasLanded } from './execution/attempts/hasLanded';
