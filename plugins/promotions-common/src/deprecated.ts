// Released exports that are not part of the public API. Do not add to this list.
// The Promotions packages import these names from the `engine` entry point.
export {
  /** @deprecated Internal to the Promotions packages. */
  abortedBy,
  /** @deprecated Internal to the Promotions packages. */
  abortRun,
  /** @deprecated Internal to the Promotions packages. */
  acceptDeployment,
  /** @deprecated Internal to the Promotions packages. */
  aggregatePhase,
  /** @deprecated Internal to the Promotions packages. */
  aggregateRun,
  /** @deprecated Use `freightVersion`. */
  aliasOf,
  /** @deprecated Internal to the Promotions packages. */
  completedCheck as answeredCheck,
  /** @deprecated Internal to the Promotions packages. */
  type Appended,
  /** @deprecated Internal to the Promotions packages. */
  applyToSnapshot,
  /** @deprecated Internal to the Promotions packages. */
  APPROVAL_STEP,
  /** @deprecated Internal schema. Use `openApiDocument`. */
  type approvalSchema,
  /** @deprecated Internal to the Promotions packages. */
  type Approvers,
  /** @deprecated Internal schema. Use `openApiDocument`. */
  type approveSchema,
  /** @deprecated Internal schema. Use `openApiDocument`. */
  type archivedKindSchema,
  /** @deprecated Internal schema. Use `openApiDocument`. */
  type archivedRecordSchema,
  /** @deprecated Internal schema. Use `openApiDocument`. */
  type artifactSchema,
  /** @deprecated Internal to the Promotions packages. */
  type StepApprovalSpec as AskedByStep,
  /** @deprecated Internal to the Promotions packages. */
  type ApprovalStep as AskingStep,
  /** @deprecated Internal to the Promotions packages. */
  evaluateStepApproval as askStepApproval,
  /** @deprecated Internal to the Promotions packages. */
  evaluateStepCondition as askStepCondition,
  /** @deprecated Internal to the Promotions packages. */
  type AttemptResult,
  /** @deprecated Internal to the Promotions packages. */
  type AutoPromotion,
  /** @deprecated Internal to the Promotions packages. */
  type AutoRollback,
  /** @deprecated Internal to the Promotions packages. */
  type Availability,
  /** @deprecated Internal schema. Use `openApiDocument`. */
  type boardSchema,
  /** @deprecated Internal schema. Use `openApiDocument`. */
  type boardStageSchema,
  /** @deprecated Internal schema. Use `openApiDocument`. */
  type bulkPlanSchema,
  /** @deprecated Internal to the Promotions packages. */
  canAbort,
  /** @deprecated Internal to the Promotions packages. */
  type Candidate,
  /** @deprecated Internal to the Promotions packages. */
  canRerun,
  /** @deprecated Internal to the Promotions packages. */
  type CheckAnswer,
  /** @deprecated Internal to the Promotions packages. */
  type CheckRequest as CheckAsk,
  /** @deprecated Internal to the Promotions packages. */
  checkExpression,
  /** @deprecated Internal to the Promotions packages. */
  type CheckQuery as CheckQuestion,
  /** @deprecated Internal to the Promotions packages. */
  type CheckReply,
  /** @deprecated Internal to the Promotions packages. */
  checkScope,
  /** @deprecated Internal to the Promotions packages. */
  checkTemplate,
  /** @deprecated Internal schema. Use `openApiDocument`. */
  type clearFreightSchema,
  /** @deprecated Internal to the Promotions packages. */
  comparePending,
  /** @deprecated Internal to the Promotions packages. */
  compares,
  /** @deprecated Internal to the Promotions packages. */
  type Comparisons,
  /** @deprecated Internal to the Promotions packages. */
  CONDITION_TYPE_HELP,
  /** @deprecated Internal to the Promotions packages. */
  CONDITION_TYPE_PATTERN,
  /** @deprecated Internal to the Promotions packages. */
  conditionAt,
  /** @deprecated Internal schema. Use `openApiDocument`. */
  type conditionSchema,
  /** @deprecated Internal schema. Use `openApiDocument`. */
  type conditionTransitionSchema,
  /** @deprecated Internal schema. Use `openApiDocument`. */
  type conditionWatchSchema,
  /** @deprecated Internal to the Promotions packages. */
  conditionWhileEmpty,
  /** @deprecated Internal to the Promotions packages. */
  createDecider,
  /** @deprecated Internal schema. Use `openApiDocument`. */
  type createFreightSchema,
  /** @deprecated Internal schema. Use `openApiDocument`. */
  type createPromotionResponseSchema,
  /** @deprecated Internal schema. Use `openApiDocument`. */
  type createPromotionSchema,
  /** @deprecated Internal to the Promotions packages. */
  type CsvRows,
  /** @deprecated Internal schema. Use `openApiDocument`. */
  type currentFreightSchema,
  /** @deprecated Internal to the Promotions packages. */
  decide,
  /** @deprecated Internal to the Promotions packages. */
  type Decider,
  /** @deprecated Internal to the Promotions packages. */
  decideStart,
  /** @deprecated Internal to the Promotions packages. */
  decideStepApproval,
  /** @deprecated Internal to the Promotions packages. */
  decideTogether,
  /** @deprecated Internal schema. Use `openApiDocument`. */
  type decisionSchema,
  /** @deprecated Internal schema. Use `openApiDocument`. */
  type decisionsSchema,
  /** @deprecated Internal to the Promotions packages. */
  declaredTasks,
  /** @deprecated Internal schema. Use `openApiDocument`. */
  type deliveryMetricsSchema,
  /** @deprecated Internal to the Promotions packages. */
  type DependencyState,
  /** @deprecated Internal to the Promotions packages. */
  deploymentChanges,
  /** @deprecated Internal schema. Use `openApiDocument`. */
  type deploymentEventSchema,
  /** @deprecated Internal to the Promotions packages. */
  type DeploymentOutcome,
  /** @deprecated Internal schema. Use `openApiDocument`. */
  type deploymentSchema,
  /** @deprecated Internal to the Promotions packages. */
  type DeployOutcome,
  /** @deprecated Internal to the Promotions packages. */
  driftOf,
  /** @deprecated Internal to the Promotions packages. */
  type EarlierStay,
  /** @deprecated Internal to the Promotions packages. */
  emptyFreightStatus,
  /** @deprecated Internal to the Promotions packages. */
  endAttempt,
  /** @deprecated Internal to the Promotions packages. */
  type EndedStay,
  /** @deprecated Internal to the Promotions packages. */
  endStep,
  /** @deprecated Internal to the Promotions packages. */
  ENGINE_ACTOR,
  /** @deprecated Internal schema. Use `openApiDocument`. */
  type engineHealthSchema,
  /** @deprecated Internal to the Promotions packages. */
  type EntityFilter,
  /** @deprecated Internal to the Promotions packages. */
  type Entry,
  /** @deprecated Internal schema. Use `openApiDocument`. */
  type environmentRequestSchema,
  /** @deprecated Internal schema. Use `openApiDocument`. */
  type environmentSchema,
  /** @deprecated Internal to the Promotions packages. */
  evaluateAvailability,
  /** @deprecated Internal to the Promotions packages. */
  evaluateDeploy,
  /** @deprecated Internal to the Promotions packages. */
  evaluateExpression,
  /** @deprecated Internal to the Promotions packages. */
  type EvaluateOptions,
  /** @deprecated Internal to the Promotions packages. */
  evaluateRun,
  /** @deprecated Internal to the Promotions packages. */
  evaluateTargets,
  /** @deprecated Internal to the Promotions packages. */
  evaluateWindows,
  /** @deprecated Internal schema. Use `openApiDocument`. */
  type eventAnswerSchema,
  /** @deprecated Internal to the Promotions packages. */
  EVENTS_IN_SNAPSHOT,
  /** @deprecated Internal to the Promotions packages. */
  expiredCondition,
  /** @deprecated Internal to the Promotions packages. */
  expiryOf,
  /** @deprecated Internal to the Promotions packages. */
  ExpressionError,
  /** @deprecated Internal to the Promotions packages. */
  type ExpressionScope,
  /** @deprecated Internal to the Promotions packages. */
  failedPhase,
  /** @deprecated Internal to the Promotions packages. */
  findCheckQuery as findQuestion,
  /** @deprecated Internal to the Promotions packages. */
  findStepApproval,
  /** @deprecated Internal to the Promotions packages. */
  fleetEnvironment,
  /** @deprecated Internal to the Promotions packages. */
  freeAlias,
  /** @deprecated Internal to the Promotions packages. */
  freezeFingerprint,
  /** @deprecated Internal schema. Use `openApiDocument`. */
  type freezeRequestSchema,
  /** @deprecated Internal schema. Use `openApiDocument`. */
  type freezeSchema,
  /** @deprecated Internal schema. Use `openApiDocument`. */
  type freezeSelectionInputSchema,
  /** @deprecated Internal schema. Use `openApiDocument`. */
  type freightChangesSchema,
  /** @deprecated Internal to the Promotions packages. */
  freightContext,
  /** @deprecated Internal to the Promotions packages. */
  freightCreatedEntry,
  /** @deprecated Internal to the Promotions packages. */
  freightId,
  /** @deprecated Internal schema. Use `openApiDocument`. */
  type freightRequestSchema,
  /** @deprecated Internal schema. Use `openApiDocument`. */
  type freightSchema,
  /** @deprecated Internal schema. Use `openApiDocument`. */
  type freightWithStatusSchema,
  /** @deprecated Internal to the Promotions packages. */
  gateContext,
  /** @deprecated Internal to the Promotions packages. */
  gateFingerprint,
  /** @deprecated Internal schema. Use `openApiDocument`. */
  type gateSchema,
  /** @deprecated Internal to the Promotions packages. */
  gateScope,
  /** @deprecated Internal to the Promotions packages. */
  generateAlias,
  /** @deprecated Internal to the Promotions packages. */
  hasApprovalExpired,
  /** @deprecated Internal to the Promotions packages. */
  hasEnded,
  /** @deprecated Internal to the Promotions packages. */
  hasPassed,
  /** @deprecated Internal to the Promotions packages. */
  hasRunFailed,
  /** @deprecated Internal to the Promotions packages. */
  type HeldLock,
  /** @deprecated Internal to the Promotions packages. */
  type HistoryLookup as HistoryQuestion,
  /** @deprecated Internal schema. Use `openApiDocument`. */
  type holdSchema,
  /** @deprecated Internal to the Promotions packages. */
  impossibleDeployment,
  /** @deprecated Internal schema. Use `openApiDocument`. */
  type inboxItemSchema,
  /** @deprecated Internal to the Promotions packages. */
  instantName,
  /** @deprecated Internal to the Promotions packages. */
  isApprover,
  /** @deprecated Internal to the Promotions packages. */
  isControlFlow,
  /** @deprecated Internal to the Promotions packages. */
  isEmpty,
  /** @deprecated Internal to the Promotions packages. */
  isFreezeOver,
  /** @deprecated Internal to the Promotions packages. */
  continuesOnError as isPassedOver,
  /** @deprecated Internal to the Promotions packages. */
  isRunOf,
  /** @deprecated Internal to the Promotions packages. */
  isRunOver,
  /** @deprecated Internal to the Promotions packages. */
  isSelfApproval,
  /** @deprecated Internal to the Promotions packages. */
  isStepApprovalId,
  /** @deprecated Internal to the Promotions packages. */
  isTimedOut,
  /** @deprecated Internal to the Promotions packages. */
  isUnfinished,
  /** @deprecated Internal to the Promotions packages. */
  isValidSchedule,
  /** @deprecated Internal to the Promotions packages. */
  isVerifiedIn,
  /** @deprecated Internal to the Promotions packages. */
  jointDecision,
  /** @deprecated Internal schema. Use `openApiDocument`. */
  type logPageSchema,
  /** @deprecated Internal schema. Use `openApiDocument`. */
  type madeByStepsSchema,
  /** @deprecated Internal to the Promotions packages. */
  type MandatoryGate,
  /** @deprecated Internal to the Promotions packages. */
  matchingStages,
  /** @deprecated Internal to the Promotions packages. */
  MAX_DURATION_MS,
  /** @deprecated Internal to the Promotions packages. */
  memberDecisions,
  /** @deprecated Internal to the Promotions packages. */
  NAME_HELP,
  /** @deprecated Internal to the Promotions packages. */
  NAME_PATTERN,
  /** @deprecated Internal to the Promotions packages. */
  neverAllows,
  /** @deprecated Internal to the Promotions packages. */
  neverOpens,
  /** @deprecated Internal to the Promotions packages. */
  type NewPromotion,
  /** @deprecated Internal to the Promotions packages. */
  newPromotion,
  /** @deprecated Internal to the Promotions packages. */
  type NewTask,
  /** @deprecated Internal to the Promotions packages. */
  type NewTransition,
  /** @deprecated Internal to the Promotions packages. */
  nextStep,
  /** @deprecated Internal to the Promotions packages. */
  normalizeApprover,
  /** @deprecated Internal to the Promotions packages. */
  normalizePipeline,
  /** @deprecated Internal to the Promotions packages. */
  normalizeStage,
  /** @deprecated Internal to the Promotions packages. */
  type Operation,
  /** @deprecated Internal to the Promotions packages. */
  type OperationAccess,
  /** @deprecated Internal to the Promotions packages. */
  operations,
  /** @deprecated Internal to the Promotions packages. */
  type OperationTypes,
  /** @deprecated Internal schema. Use `openApiDocument`. */
  type overrideRequestSchema,
  /** @deprecated Internal schema. Use `openApiDocument`. */
  type overrideSchema,
  /** @deprecated Internal to the Promotions packages. */
  overridesInForce,
  /** @deprecated Internal schema. Use `openApiDocument`. */
  type overridesSchema,
  /** @deprecated Internal to the Promotions packages. */
  type ParsedGates,
  /** @deprecated Internal to the Promotions packages. */
  type ParsedTimeWindows,
  /** @deprecated Internal to the Promotions packages. */
  parseGates,
  /** @deprecated Internal to the Promotions packages. */
  type ParseGatesOptions,
  /** @deprecated Internal to the Promotions packages. */
  parseTimeWindows,
  /** @deprecated Internal to the Promotions packages. */
  type Pass,
  /** @deprecated Internal to the Promotions packages. */
  type UntypedPassChanges as PassChanges,
  /** @deprecated Internal to the Promotions packages. */
  type PendingEvent,
  /** @deprecated Internal to the Promotions packages. */
  type PeopleDirectory,
  /** @deprecated Internal to the Promotions packages. */
  personName,
  /** @deprecated Internal to the Promotions packages. */
  type PhaseOutcome,
  /** @deprecated Internal to the Promotions packages. */
  pipelineContext,
  /** @deprecated Internal schema. Use `openApiDocument`. */
  type pipelineNameSchema,
  /** @deprecated Internal to the Promotions packages. */
  type PipelineSnapshot,
  /** @deprecated Internal schema. Use `openApiDocument`. */
  type pipelineStateSchema,
  /** @deprecated Internal schema. Use `openApiDocument`. */
  type pipelineSummarySchema,
  /** @deprecated Internal to the Promotions packages. */
  planPass,
  /** @deprecated Internal schema. Use `openApiDocument`. */
  type policyRequestSchema,
  /** @deprecated Internal schema. Use `openApiDocument`. */
  type policySchema,
  /** @deprecated Internal to the Promotions packages. */
  type Possible,
  /** @deprecated Internal to the Promotions packages. */
  presentPhase,
  /** @deprecated Internal schema. Use `openApiDocument`. */
  type previewRequestSchema,
  /** @deprecated Internal schema. Use `openApiDocument`. */
  type previewSchema,
  /** @deprecated Internal to the Promotions packages. */
  type PromotedRevision,
  /** @deprecated Internal schema. Use `openApiDocument`. */
  type promotionDetailsSchema,
  /** @deprecated Internal to the Promotions packages. */
  type PromotionFacts,
  /** @deprecated Internal to the Promotions packages. */
  promotionPhase,
  /** @deprecated Internal to the Promotions packages. */
  type PromotionPlan,
  /** @deprecated Internal schema. Use `openApiDocument`. */
  type promotionSchema,
  /** @deprecated Internal to the Promotions packages. */
  promotionSteps,
  /** @deprecated Internal to the Promotions packages. */
  type PromotionUpdate,
  /** @deprecated Internal to the Promotions packages. */
  promotionVariables,
  /** @deprecated Internal to the Promotions packages. */
  type PromotionWithSteps,
  /** @deprecated Internal schema. Use `openApiDocument`. */
  type publishTemplateSchema,
  /** @deprecated Internal schema. Use `openApiDocument`. */
  type rejectFreightSchema,
  /** @deprecated Internal to the Promotions packages. */
  releaseOutcome,
  /** @deprecated Internal schema. Use `openApiDocument`. */
  type releaseOutcomeSchema,
  /** @deprecated Internal to the Promotions packages. */
  renderTemplate,
  /** @deprecated Internal to the Promotions packages. */
  reportAbout,
  /** @deprecated Internal schema. Use `openApiDocument`. */
  type reportConditionSchema,
  /** @deprecated Internal to the Promotions packages. */
  REPORTED_CONDITIONS,
  /** @deprecated Internal to the Promotions packages. */
  type ReportedPlaces,
  /** @deprecated Internal to the Promotions packages. */
  requesterOf,
  /** @deprecated Internal to the Promotions packages. */
  requiredUpstreams,
  /** @deprecated Internal to the Promotions packages. */
  rerunOf,
  /** @deprecated Internal schema. Use `openApiDocument`. */
  type rerunRequestSchema,
  /** @deprecated Internal to the Promotions packages. */
  rerunRun,
  /** @deprecated Internal to the Promotions packages. */
  resolveApprovers,
  /** @deprecated Internal to the Promotions packages. */
  retryDelay,
  /** @deprecated Internal to the Promotions packages. */
  revisionNames,
  /** @deprecated Internal to the Promotions packages. */
  type RuledStage,
  /** @deprecated Internal to the Promotions packages. */
  rulesFor,
  /** @deprecated Internal to the Promotions packages. */
  rulesForEntity,
  /** @deprecated Internal to the Promotions packages. */
  type RunChanges,
  /** @deprecated Internal to the Promotions packages. */
  type RunOutcome,
  /** @deprecated Internal to the Promotions packages. */
  type RunRequest,
  /** @deprecated Internal to the Promotions packages. */
  scheduleProblem,
  /** @deprecated Internal to the Promotions packages. */
  selectCandidates,
  /** @deprecated Internal schema. Use `openApiDocument`. */
  type setHoldSchema,
  /** @deprecated Internal to the Promotions packages. */
  type SettledEvent,
  /** @deprecated Internal to the Promotions packages. */
  stageContext,
  /** @deprecated Internal to the Promotions packages. */
  stageFailures,
  /** @deprecated Internal schema. Use `openApiDocument`. */
  type stageFailureSchema,
  /** @deprecated Internal to the Promotions packages. */
  type StageGate,
  /** @deprecated Internal to the Promotions packages. */
  stageGates,
  /** @deprecated Internal to the Promotions packages. */
  type StageRules,
  /** @deprecated Internal schema. Use `openApiDocument`. */
  type stageRunDetailsSchema,
  /** @deprecated Internal schema. Use `openApiDocument`. */
  type stageRunSchema,
  /** @deprecated Internal schema. Use `openApiDocument`. */
  type stageTaskSchema,
  /** @deprecated Internal to the Promotions packages. */
  startAttempt,
  /** @deprecated Internal to the Promotions packages. */
  type StartDecision,
  /** @deprecated Internal to the Promotions packages. */
  type StepApproval,
  /** @deprecated Internal to the Promotions packages. */
  stepApprovalId,
  /** @deprecated Internal to the Promotions packages. */
  stepApprovals,
  /** @deprecated Internal to the Promotions packages. */
  type StepConditionResult as StepConditionAnswer,
  /** @deprecated Internal to the Promotions packages. */
  type StepConditionQuery as StepConditionQuestion,
  /** @deprecated Internal to the Promotions packages. */
  stepConditionScopeIn,
  /** @deprecated Internal to the Promotions packages. */
  type StepLimits,
  /** @deprecated Internal to the Promotions packages. */
  stepLimits,
  /** @deprecated Internal to the Promotions packages. */
  stepOutputs,
  /** @deprecated Internal schema. Use `openApiDocument`. */
  type stepRecordSchema,
  /** @deprecated Internal to the Promotions packages. */
  stepScopeIn,
  /** @deprecated Internal to the Promotions packages. */
  stepSecrets,
  /** @deprecated Internal to the Promotions packages. */
  type StepScopeOptions as StepSurroundings,
  /** @deprecated Internal to the Promotions packages. */
  stepVariables,
  /** @deprecated Internal to the Promotions packages. */
  type StepWork,
  /** @deprecated Internal to the Promotions packages. */
  suggestFreight,
  /** @deprecated Internal to the Promotions packages. */
  type Suggestion,
  /** @deprecated Internal to the Promotions packages. */
  suggestRollback,
  /** @deprecated Internal schema. Use `openApiDocument`. */
  type targetStateSchema,
  /** @deprecated Internal to the Promotions packages. */
  TASK_PHASES,
  /** @deprecated Internal schema. Use `openApiDocument`. */
  type taskDetailsSchema,
  /** @deprecated Internal to the Promotions packages. */
  taskEnded,
  /** @deprecated Internal to the Promotions packages. */
  type TaskOutcome,
  /** @deprecated Internal to the Promotions packages. */
  type TaskPlan,
  /** @deprecated Internal to the Promotions packages. */
  tasksOf,
  /** @deprecated Internal to the Promotions packages. */
  type TaskUpdate,
  /** @deprecated Internal schema. Use `openApiDocument`. */
  type templateAssignmentsSchema,
  /** @deprecated Internal to the Promotions packages. */
  templateExpressions,
  /** @deprecated Internal schema. Use `openApiDocument`. */
  type templateListSchema,
  /** @deprecated Internal to the Promotions packages. */
  type TemplatePath,
  /** @deprecated Internal schema. Use `openApiDocument`. */
  type templatePreviewSchema,
  /** @deprecated Internal schema. Use `openApiDocument`. */
  type templateRolloutSchema,
  /** @deprecated Internal to the Promotions packages. */
  templateSecrets,
  /** @deprecated Internal schema. Use `openApiDocument`. */
  type templateVersionSchema,
  /** @deprecated Internal to the Promotions packages. */
  type TimedStep,
  /** @deprecated Internal schema. Use `openApiDocument`. */
  type timelineEntrySchema,
  /** @deprecated Internal to the Promotions packages. */
  timeOut,
  /** @deprecated Internal to the Promotions packages. */
  timesOutAt,
  /** @deprecated Internal to the Promotions packages. */
  toConditionWatch,
  /** @deprecated Internal to the Promotions packages. */
  toCsv,
  /** @deprecated Internal to the Promotions packages. */
  toEntityFilter,
  /** @deprecated Internal to the Promotions packages. */
  labeledRequirementMessage as toldByName,
  /** @deprecated Internal to the Promotions packages. */
  localRequirementMessage as toldHere,
  /** @deprecated Internal to the Promotions packages. */
  unreachableCheck as unansweredCheck,
  /** @deprecated Internal schema. Use `openApiDocument`. */
  type updateFreightSchema,
  /** @deprecated Internal to the Promotions packages. */
  varsScopeIn,
  /** @deprecated Internal to the Promotions packages. */
  verificationEndsAt,
  /** @deprecated Internal to the Promotions packages. */
  type Verified,
  /** @deprecated Internal schema. Use `openApiDocument`. */
  type versionHitSchema,
  /** @deprecated Internal to the Promotions packages. */
  type Wait,
  /** @deprecated Internal to the Promotions packages. */
  type Waking,
  /** @deprecated Internal to the Promotions packages. */
  whyAbandoned,
  /** @deprecated Internal to the Promotions packages. */
  type WindowsState,
} from './engine';
