/**
 * Client, types and permissions of Promotions for Backstage. The README lists
 * the public API.
 *
 * @packageDocumentation
 */

// Client
export { apiLimits } from './api/schemas/text';
export { type FleetApi } from './api/FleetApi';
export { InvalidRequestError, PromotionRefusedError } from './api/errors';
export { openApiDocument } from './api/openApi';
export { type PromotionsApi } from './api/PromotionsApi';
export { PromotionsClient } from './api/client/PromotionsClient';
export { type PromotionsClientOptions } from './api/client/callOperation';
export { signalsChannel } from './api/signals';

// Permissions
export {
  administrationPermissions,
  changeLogReadPermission,
  conditionReportPermission,
  environmentManagePermission,
  freezeManagePermission,
  freightApprovePermission,
  freightCreatePermission,
  freightRejectPermission,
  gateApprovePermission,
  gateOverridePermission,
  holdManagePermission,
  type PipelinePermission,
  pipelinePermissions,
  pipelineReadPermission,
  pipelineRefreshPermission,
  policyManagePermission,
  promotionAbortPermission,
  promotionCreatePermission,
  promotionsPermissions,
  RESOURCE_TYPE_PROMOTIONS_PIPELINE,
  RESOURCE_TYPE_PROMOTIONS_STAGE,
  type StagePermission,
  stagePermissions,
  stageReadPermission,
  stageResourceRef,
  templateManagePermission,
} from './api/permissions';

// Catalog annotations
export {
  DEFAULT_PIPELINE_FILE,
  PIPELINE_REF_ANNOTATION,
  PIPELINE_TEMPLATE_ANNOTATION,
  TEMPLATE_PARAMETERS_ANNOTATION,
  TEMPLATE_REF_PREFIX,
} from './model/annotations';

// Pipeline documents
export {
  type DocumentNeeds,
  type DocumentReach,
  type DocumentRegistry,
  type ParsePipelineOptions,
  type SourceKind,
  type StepDeclarations,
  type StepKind,
  type StepPlace,
  type StepProblem,
  type StepVersionField,
} from './document/registry';
export {
  type GateDocument,
  type PipelineDocument,
  pipelineDocumentSchema,
  type StageDocument,
  type TimeWindowDocument,
} from './document/schema/pipeline';
export { type ParsedPipelines, parsePipelineDocument } from './document/parse';
export { pipelineJsonSchema } from './document/jsonSchema';

// Helpers
export {
  artifactRevisions,
  artifactVersion,
  defaultArtifactName,
} from './versions/artifact';
export { compareFreight, type OrderedFreight } from './versions/compare';
export { describeWindow } from './windows/describeWindow';
export { formatDuration, parseDuration } from './lib/time/duration';
export { freightMatchesRevision } from './versions/revision';
export { freightVersion } from './versions/name';
export { matchesGlob } from './lib/glob';
export { type RepositoryLinks, repositoryLinks } from './lib/forges/links';
export { repositoryName } from './lib/forges/repositoryName';

// Model
export {
  type Approval,
  type Override,
  type PlanChange,
} from './model/clearance';
export {
  type ApprovalGate,
  type CheckGate,
  type ConditionGate,
  type DependencyGate,
  type ExpressionGate,
  type Gate,
  type gateFields,
  type GateOf,
  type GateScope,
  type RequirementKind,
  type LockGate,
  type NoUpstreamFailureGate,
  type TimeWindow,
  type VerifiedInGate,
  type WaitGate,
  type WindowGate,
} from './model/gates';
export {
  type ApprovalProgress,
  type Decision,
  type MemberDecision,
  type Requirement,
  type RequirementStatus,
  type Verdict,
} from './model/decision';
export {
  type Artifact,
  type ChartArtifact,
  type Clearing,
  type CommitArtifact,
  type Freight,
  type FreightStatus,
  type FreightWithStatus,
  type GenericArtifact,
  type ImageArtifact,
  type Rejection,
} from './model/freight';
export {
  type AvailabilityStrategy,
  type ConditionWatch,
  type FreightRequest,
  type FreightSelection,
  type Origin,
  type Pipeline,
  type Stage,
  type StepBundle,
  type StepDefinition,
  type Subscription,
  type Target,
  type Repeat,
  type TaskDefinition,
} from './model/pipeline';
export {
  type ClusterPart,
  type ClusterPlace,
  type Environment,
  type OwnedHost,
  type OwnedPlaces,
  type OwnedRepository,
} from './model/environment';
export { type Condition, type ConditionTransition } from './model/condition';
export {
  type CurrentFreight,
  type Hold,
  type OriginReport,
  type RunState,
  type StageRun,
  type StageTask,
  type TargetPhase,
  type TargetReport,
  type TargetState,
  type TaskPhase,
  type TaskState,
} from './model/stage';
export { type Finding } from './model/finding';
export {
  type Freeze,
  type FreezeScope,
  type FreezeSelection,
  type Policy,
  type RuleScope,
} from './model/administration';
export {
  type MadeBySteps,
  type StepChangeRequest,
  type StepCommit,
} from './model/stepResults';
export { type OriginNote } from './model/originNote';
export {
  type OutsideRevision,
  type Promotion,
  type PromotionPhase,
  type PromotionTrigger,
  type StepRecord,
  type StepState,
  type TraceContext,
} from './model/promotion';
export { type ReleaseOutcome, type ReleaseState } from './model/release';
export { type RetryStart } from './model/retry';
export { type RollbackEvidence } from './model/rollback';
export { STAGE_STATUSES, type StageStatus } from './model/stageStatus';
export { type Measurement, type Measurements } from './model/measurements';
export { type TimelineEntry } from './model/timeline';

// Requests and responses
export {
  type ApproveRequest,
  type InboxItem,
  type OverrideRequest,
} from './api/schemas/clearance';
export { type ArchivedRecord, type EngineHealth } from './api/schemas/service';
export {
  type ArtifactChanges,
  type ChangedCommit,
  type ChangeRequest,
  type FileDiff,
  type FreightChanges,
  type Preview,
  type PreviewRequest,
  type PromotionChanges,
  type StepChanges,
} from './api/schemas/changes';
export {
  type ArtifactInput,
  type ClearFreightRequest,
  type CreateFreightRequest,
  type RejectFreightRequest,
  type UpdateFreightRequest,
} from './api/schemas/freight';
export {
  type AutoPromotionView,
  type AutoRollbackView,
  type Board,
  type BoardGate,
  type BoardStage,
  type StageEnvironment,
  type StagePermissions,
} from './api/schemas/board';
export {
  type BulkQuery,
  type BulkRow,
  type VersionHit,
  type VersionPlace,
  type VersionQuery,
} from './api/schemas/bulk';
export {
  type Calendar,
  type CalendarDay,
  type CalendarQuery,
  type CalendarRule,
  type FreezePreview,
  type PlannedRelease,
  type PolicyPreview,
  type RuleReach,
} from './api/schemas/calendar';
export {
  type GeneratedDocument,
  type GenerationReport,
} from './api/schemas/generated';
export { type CatchUpPage, type CatchUpPlan } from './api/schemas/catchUp';
export {
  type ChangeLogEntry,
  type ChangeLogQuery,
} from './api/schemas/changeLog';
export {
  type DesiredState,
  type HeldVersions,
  type OutsideChange,
  type VersionField,
} from './model/desiredState';
export { type CandidateReason } from './model/decision';
export { type CommitHit, type CommitQuery } from './api/schemas/commits';
export {
  type ConfirmPipelineRequest,
  type PipelineIdentity,
} from './api/schemas/identity';
export {
  type CreatePromotionRequest,
  type CreatePromotionResponse,
  type declineFields,
  type DeclineRequest,
  type PromotionDetails,
} from './api/schemas/promotion';
export {
  type Decisions,
  type HoldRequest,
  type ReportConditionRequest,
  type SetHoldRequest,
} from './api/schemas/stage';
export {
  type DeliveryFigures,
  type DeliveryFilter,
  type DeliveryMetrics,
  type DeliveryQuery,
  type Deployment,
  type DeploymentQuery,
} from './api/schemas/delivery';
export { type DeploymentEvent } from './api/schemas/deploymentEvent';
export {
  type DocumentError,
  type DocumentValidation,
} from './model/documentError';
export {
  type DocumentStatus,
  type PipelineName,
  type PipelineSummary,
} from './api/schemas/pipeline';
export {
  type EnvironmentRequest,
  type FreezeRequest,
  type FreezeScopeRequest,
  type PolicyRequest,
  type TimeWindowInput,
} from './api/schemas/administration';
export { type FailureKind, type StageFailure } from './model/failure';
export {
  type FleetChoices,
  type MatrixCell,
  type MatrixColumn,
  type MatrixCurrent,
  type MatrixFreight,
  type MatrixPage,
  type MatrixQuery,
  type MatrixRow,
  type MatrixStage,
} from './api/schemas/matrix';
export { type FleetFilter } from './api/schemas/fleetFilter';
export { type IncomingDeployment } from './model/incomingDeployment';
export { type LogLine, type LogPage, type LogQuery } from './api/schemas/log';
export {
  type Page,
  type PageQuery,
  type TimelinePage,
} from './api/schemas/page';
export { type ValidateDocumentRequest } from './api/schemas/validation';
export { type StageReadiness } from './api/schemas/readiness';
export {
  type RerunRequest,
  type StageRunDetails,
  type TaskDetails,
} from './api/schemas/run';
export {
  type RetryPreview,
  type RetryPromotionRequest,
} from './api/schemas/retry';
export { type CanaryActionRequest } from './api/schemas/canary';
export {
  type TemplateAssignment,
  type TemplateDifference,
  type TemplateRollout,
} from './model/templates';
export {
  type TemplateEffect,
  type TemplatePreview,
  type TemplateSummary,
  type TemplateVersion,
} from './api/schemas/templates';

// Supporting declarations
export {
  type approvalFields,
  type overrideFields,
  type planChangeFields,
  type StoredPlanPart,
} from './model/clearance';
export {
  type approvalProgressFields,
  type candidateReasonSchema,
  type decisionFields,
  type memberDecisionFields,
  type requirementFields,
  type requirementStatusSchema,
  type verdictSchema,
} from './model/decision';
export {
  type approveFields,
  type inboxItemFields,
  type overrideRequestFields,
} from './api/schemas/clearance';
export {
  type archivedRecordFields,
  type engineHealthFields,
} from './api/schemas/service';
export {
  type artifactChangesFields,
  type changedCommitFields,
  type changeRequestFields,
  type fileDiffFields,
  type freightChangesFields,
  type previewFields,
  type previewRequestFields,
} from './api/schemas/changes';
export {
  type artifactInputSchema,
  type clearFreightFields,
  type createFreightFields,
  type rejectFreightFields,
  type updateFreightFields,
} from './api/schemas/freight';
export {
  type autoPromotionViewFields,
  type autoRollbackViewFields,
  type boardFields,
  type boardGateFields,
  type boardStageFields,
  type stageEnvironmentFields,
  type stagePermissionsFields,
} from './api/schemas/board';
export {
  type availabilityStrategySchema,
  type conditionWatchFields,
  type freightRequestFields,
  type freightSelectionSchema,
  type FreightOrder,
  type targetFields,
} from './model/pipeline';
export {
  type bulkQueryFields,
  type bulkRowFields,
  type versionHitFields,
  type versionPlaceFields,
  type versionQueryFields,
} from './api/schemas/bulk';
export {
  type calendarDayFields,
  type calendarFields,
  type calendarQueryFields,
  type calendarRuleFields,
  type freezePreviewFields,
  type plannedReleaseFields,
  type policyPreviewFields,
  type ruleReachFields,
} from './api/schemas/calendar';
export { type canaryActionFields } from './api/schemas/canary';
export {
  type catchUpPageFields,
  type catchUpPlanFields,
} from './api/schemas/catchUp';
export {
  type generatedDocumentFields,
  type generationReportFields,
} from './api/schemas/generated';
export {
  type changeLogEntryFields,
  type changeLogQueryFields,
} from './api/schemas/changeLog';
export {
  type desiredStateFields,
  type heldVersionsFields,
  type outsideChangeFields,
  type versionFieldFields,
} from './model/desiredState';
export {
  type ArtifactOrder,
  type artifactOrderFields,
  type chartArtifactFields,
  type clearingFields,
  type commitArtifactFields,
  type freightFields,
  type freightStatusFields,
  type freightWithStatusFields,
  type genericArtifactFields,
  type imageArtifactFields,
  type rejectionFields,
} from './model/freight';
export {
  type clusterPartFields,
  type environmentFields,
  type ownedHostFields,
  type ownedPlacesFields,
  type ownedRepositoryFields,
} from './model/environment';
export {
  type commitHitFields,
  type commitQueryFields,
} from './api/schemas/commits';
export {
  type conditionFields,
  type conditionTransitionFields,
} from './model/condition';
export {
  type createPromotionFields,
  type createPromotionResponseFields,
  type promotionDetailsFields,
} from './api/schemas/promotion';
export {
  type currentFreightFields,
  type holdFields,
  type originReportFields,
  type runStateSchema,
  type stageRunFields,
  type stageTaskFields,
  type targetPhaseSchema,
  type targetReportFields,
  type targetStateFields,
  type TaskAuthorization,
  type taskPhaseSchema,
  type taskStateSchema,
} from './model/stage';
export {
  type decisionsFields,
  type reportConditionFields,
  type setHoldFields,
} from './api/schemas/stage';
export {
  type deliveryFiguresFields,
  type deliveryFilterFields,
  type deliveryMetricsFields,
  type deliveryQueryFields,
  type deploymentFields,
  type deploymentQueryFields,
} from './api/schemas/delivery';
export { type deploymentEventFields } from './api/schemas/deploymentEvent';
export { type documentErrorFields } from './model/documentError';
export {
  type documentStatusFields,
  type pipelineNameFields,
  type pipelineSummaryFields,
} from './api/schemas/pipeline';
export {
  type environmentRequestFields,
  type freezeRequestFields,
  type freezeScopeRequestFields,
  type policyRequestFields,
  type timeWindowInputSchema,
} from './api/schemas/administration';
export {
  type failureKindSchema,
  type stageFailureFields,
} from './model/failure';
export { type Fields, type Schema } from './model/fields';
export {
  type fleetChoicesFields,
  type matrixCellFields,
  type matrixColumnFields,
  type matrixCurrentFields,
  type matrixFreightFields,
  type matrixPageFields,
  type matrixQueryFields,
  type matrixRowFields,
  type matrixStageFields,
} from './api/schemas/matrix';
export { type fleetFilterFields } from './api/schemas/fleetFilter';
export { type findingFields } from './model/finding';
export {
  type freezeFields,
  type freezeSelectionFields,
  type policyFields,
  type ruleScopeFields,
} from './model/administration';
export {
  type logLineFields,
  type logPageFields,
  type logQueryFields,
} from './api/schemas/log';
export { type originNoteFields } from './model/originNote';
export {
  type outsideRevisionFields,
  type promotionFields,
  type promotionPhaseSchema,
  type promotionTriggerSchema,
  type stepRecordFields,
  type stepStateSchema,
} from './model/promotion';
export { type pageFields } from './api/schemas/page';
export { type pipelineIdentityFields } from './api/schemas/identity';
export {
  type releaseOutcomeFields,
  type releaseStateSchema,
} from './model/release';
export {
  type rerunRequestFields,
  type stageRunDetailsFields,
  type taskDetailsFields,
} from './api/schemas/run';
export {
  type retryPreviewFields,
  type retryPromotionFields,
} from './api/schemas/retry';
export { type retryStartFields } from './model/retry';
export {
  type Rollback,
  type rollbackEvidenceFields,
  type rollbackFields,
  type RollbackMark,
  type rollbackMarkFields,
} from './model/rollback';
export { type RequestStatus, type requestStatusFields } from './model/request';
export {
  type measurementFields,
  type measurementsFields,
} from './model/measurements';
export {
  type stepChangeRequestFields,
  type stepCommitFields,
} from './model/stepResults';
export {
  type templateAssignmentFields,
  type templateDifferenceFields,
} from './model/templates';
export {
  type templateEffectFields,
  type templatePreviewFields,
  type templateRolloutFields,
  type templateSummaryFields,
  type templateVersionFields,
} from './api/schemas/templates';
export { type timelineEntryFields } from './model/timeline';
export type { BoardCanary, boardCanaryFields } from './model/canary';

// Release trains
export {
  type ApproveTrainRequest,
  type ContinueTrainRequest,
  type CreateTrainRequest,
  type RollBackTrainRequest,
  type Train,
  type TrainMember,
  type TrainPlan,
  type TrainPlanRow,
  type TrainQuery,
  type TrainRequest,
  type approveTrainFields,
  type continueTrainFields,
  type createTrainFields,
  type rollBackTrainFields,
  type trainFields,
  type trainMemberFields,
  type trainPlanFields,
  type trainPlanRowFields,
  type trainQueryFields,
  type trainRequestFields,
} from './api/schemas/train';
export {
  type TrainMemberState,
  type TrainName,
  type TrainState,
  type trainMemberStateSchema,
  type trainNameFields,
  type trainStateSchema,
} from './model/train';
