import {
  Condition,
  ConditionTransition,
  Decision,
  DocumentValidation,
  Environment,
  Freeze,
  Artifact,
  Freight,
  FreightWithStatus,
  Hold,
  Override,
  Policy,
  Promotion,
  StageRun,
  TimelineEntry,
} from '../model';
import {
  ApproveRequest,
  ArchivedRecord,
  Board,
  CanaryActionRequest,
  ClearFreightRequest,
  ConfirmPipelineRequest,
  CreateFreightRequest,
  CreatePromotionRequest,
  CreatePromotionResponse,
  Decisions,
  DeclineRequest,
  EngineHealth,
  EnvironmentRequest,
  FreezeRequest,
  FreightChanges,
  HoldRequest,
  InboxItem,
  LogPage,
  LogQuery,
  OverrideRequest,
  Page,
  PageQuery,
  PipelineIdentity,
  PipelineSummary,
  PolicyRequest,
  Preview,
  PreviewRequest,
  PromotionChanges,
  PromotionDetails,
  RejectFreightRequest,
  ReportConditionRequest,
  RerunRequest,
  RetryPreview,
  RetryPromotionRequest,
  StageRunDetails,
  TaskDetails,
  UpdateFreightRequest,
  StageReadiness,
  ValidateDocumentRequest,
} from './schemas';

/**
 * Client interface of the REST API. A failed request throws a `ResponseError`
 * from `@backstage/errors`. A promotion that its decision does not allow throws
 * a {@link PromotionRefusedError}.
 *
 * @public
 */
export interface PromotionsApi {
  listPipelines(
    query?: PageQuery & { entityRef?: string },
  ): Promise<Page<PipelineSummary>>;
  getPipeline(id: string): Promise<PipelineSummary>;
  /**
   * Lists the newest freight first. Pass `freightCursor` to get older freight.
   */
  getBoard(
    id: string,
    query?: { freightLimit?: number; freightCursor?: string },
  ): Promise<Board>;
  /** Reloads the pipeline document. */
  refreshPipeline(id: string): Promise<PipelineSummary>;
  /** Lists the earlier pipelines that an unconfirmed pipeline resembles. */
  getPipelineIdentity(id: string): Promise<PipelineIdentity>;
  /** Returns the pipeline, with its earlier id if it continues one. */
  confirmPipeline(
    id: string,
    request: ConfirmPipelineRequest,
  ): Promise<PipelineSummary>;
  /** `search` limits the result to freight that matches all of its words. */
  listFreight(
    id: string,
    query?: PageQuery & { origin?: string; search?: string },
  ): Promise<Page<FreightWithStatus>>;
  /** Gets freight and its status by id or alias. */
  getFreight(id: string, freight: string): Promise<FreightWithStatus>;
  createFreight(id: string, request: CreateFreightRequest): Promise<Freight>;
  /** Lists the choices for each subscription of an origin. */
  listOriginArtifacts(
    id: string,
    query: { origin: string },
  ): Promise<{
    items: Array<{ choices: Artifact[][]; image?: string; error?: string }>;
  }>;
  /** Creates nothing. */
  checkFreight(
    id: string,
    request: CreateFreightRequest,
  ): Promise<{ warnings: string[]; hasMissing?: boolean; existing?: Freight }>;
  retractFreight(
    id: string,
    request: { freight: string; reason?: string },
  ): Promise<void>;
  updateFreight(
    id: string,
    freight: string,
    request: UpdateFreightRequest,
  ): Promise<Freight>;
  /**
   * Gets decisions for one stage, one freight, or one combination of both. Those
   * of a stage are paged if the query has `limit` or `cursor`.
   */
  getDecisions(
    id: string,
    query: PageQuery & {
      stage?: string;
      freight?: string;
      forApprovers?: boolean;
    },
  ): Promise<Decisions>;
  /** Lists the changes that promoting the freight would add or revert. */
  getChanges(
    id: string,
    query: { stage: string; freight: string },
  ): Promise<FreightChanges>;
  /** Lists the changes between any two freight. */
  compareFreight(
    id: string,
    query: { from: string; to: string },
  ): Promise<FreightChanges>;
  /** Previews the file changes of a promotion. */
  previewPromotion(id: string, request: PreviewRequest): Promise<Preview>;
  createPromotion(
    id: string,
    request: CreatePromotionRequest,
    options?: { idempotencyKey?: string },
  ): Promise<CreatePromotionResponse>;
  listPromotions(
    id: string,
    query?: PageQuery & { stage?: string; phase?: Promotion['phase'] },
  ): Promise<Page<Promotion>>;
  getPromotion(promotionId: string): Promise<PromotionDetails>;
  /** Gets the commits and file changes that a promotion shipped. */
  getPromotionChanges(promotionId: string): Promise<PromotionChanges>;
  abortPromotion(promotionId: string): Promise<Promotion>;
  /** Aborts a promotion, unless it has started. */
  withdrawRequest(promotionId: string): Promise<Promotion>;
  /** Confirms a pending rollback although its stage has recovered. */
  confirmRequest(promotionId: string): Promise<Promotion>;
  /** Declines the override that a pending promotion requests. */
  declineRequest(
    promotionId: string,
    request: DeclineRequest,
  ): Promise<Promotion>;
  /** Gets what a retry would do, without creating one. */
  previewRetry(promotionId: string): Promise<RetryPreview>;
  /** Retries a failed, errored or aborted promotion as a new promotion. */
  retryPromotion(
    promotionId: string,
    request?: RetryPromotionRequest,
    options?: { idempotencyKey?: string },
  ): Promise<CreatePromotionResponse>;
  /** Gets the step log of a promotion, including a running one. */
  getPromotionLog(promotionId: string, query?: LogQuery): Promise<LogPage>;
  /** Lists stage runs, newest first. */
  listRuns(
    id: string,
    query?: PageQuery & { stage?: string; freight?: string },
  ): Promise<Page<StageRun>>;
  getRun(runId: string): Promise<StageRunDetails>;
  /** Reruns the verification or the promotion tasks. */
  rerun(runId: string, request: RerunRequest): Promise<StageRun>;
  /** Aborts the run and its running tasks. */
  abortRun(runId: string): Promise<StageRun>;
  getTask(taskId: string): Promise<TaskDetails>;
  getTaskLog(taskId: string, query?: LogQuery): Promise<LogPage>;
  clearFreight(id: string, request: ClearFreightRequest): Promise<void>;
  rejectFreight(id: string, request: RejectFreightRequest): Promise<void>;
  liftRejection(
    id: string,
    request: { stage?: string; freight: string },
  ): Promise<void>;
  /** Withdraws a clearing. Freight that has already entered the stage stays. */
  withdrawClearing(
    id: string,
    request: { stage: string; freight: string },
  ): Promise<void>;
  /**
   * Approves or rejects at one approval gate, and returns the updated decision.
   * Idempotent.
   */
  approve(id: string, request: ApproveRequest): Promise<Decision>;
  /** Withdraws the caller's own approval or rejection. */
  withdrawApproval(
    id: string,
    request: { stage: string; freight: string; gate: string },
  ): Promise<Decision>;
  /** Overrides gates and freezes for one freight in one stage. */
  overrideGates(id: string, request: OverrideRequest): Promise<Override[]>;
  revokeOverride(id: string, overrideId: string): Promise<void>;
  /** Stops automatic promotion of an origin's freight into the stage. */
  setHold(id: string, request: HoldRequest): Promise<Hold>;
  liftHold(
    id: string,
    request: { stage: string; origin: string },
  ): Promise<void>;
  /** Continues or retries an Argo Rollout, or finishes a rollback. */
  runCanaryAction(
    id: string,
    stage: string,
    request: CanaryActionRequest,
  ): Promise<void>;
  /** Reports a condition from an external system, and returns it as stored. */
  reportCondition(
    id: string,
    stage: string,
    type: string,
    request: ReportConditionRequest,
  ): Promise<Condition>;
  /** Lists the status transitions of one condition, newest first. */
  listConditionTransitions(
    id: string,
    stage: string,
    type: string,
    query?: PageQuery & { target?: string },
  ): Promise<Page<ConditionTransition>>;
  /** Lists the pending approvals that the caller can give. */
  listInbox(
    query?: PageQuery & { pipeline?: string },
  ): Promise<Page<InboxItem>>;
  /**
   * Lists active and upcoming freezes from the configuration and the database.
   */
  listFreezes(query?: PageQuery): Promise<Page<Freeze>>;
  createFreeze(request: FreezeRequest): Promise<Freeze>;
  updateFreeze(freezeId: string, request: FreezeRequest): Promise<Freeze>;
  /** Ends the freeze immediately. */
  deleteFreeze(freezeId: string): Promise<void>;
  /** Lists policies in evaluation order, configured policies first. */
  listPolicies(query?: PageQuery): Promise<Page<Policy>>;
  createPolicy(request: PolicyRequest): Promise<Policy>;
  updatePolicy(policyId: string, request: PolicyRequest): Promise<Policy>;
  deletePolicy(policyId: string): Promise<void>;
  /** Lists environments, the strictest last. */
  listEnvironments(query?: PageQuery): Promise<Page<Environment>>;
  createEnvironment(request: EnvironmentRequest): Promise<Environment>;
  updateEnvironment(
    environmentId: string,
    request: EnvironmentRequest,
  ): Promise<Environment>;
  /** Deletes an environment. Its resources are no longer protected. */
  deleteEnvironment(environmentId: string): Promise<void>;
  listTimeline(
    id: string,
    query?: PageQuery & { stage?: string; freight?: string },
  ): Promise<Page<TimelineEntry>>;
  /** Lists archived history, newest first. */
  listArchive(
    id: string,
    query?: PageQuery & { kind?: ArchivedRecord['kind'] },
  ): Promise<Page<ArchivedRecord>>;
  /** Validates a document for an entity. */
  validateDocument(
    request: ValidateDocumentRequest,
  ): Promise<DocumentValidation>;
  /** Checks the stages of a document that have had no promotion. */
  checkDocumentReadiness(
    request: ValidateDocumentRequest,
  ): Promise<{ stages: StageReadiness[] }>;
  /** Checks whether a stage is ready for a promotion. */
  getStageReadiness(id: string, stage: string): Promise<StageReadiness>;
  /** Gets the likely mistakes in the active document. */
  getDocumentWarnings(
    id: string,
  ): Promise<Pick<DocumentValidation, 'warnings'>>;
  /** Lists the caller's permissions that apply to no pipeline or stage. */
  listPermissions(): Promise<{ permissions: string[] }>;
  getHealth(): Promise<EngineHealth>;
}
