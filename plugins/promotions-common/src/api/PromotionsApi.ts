import {
  Condition,
  ConditionTransition,
  Decision,
  Environment,
  Freeze,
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
  ClearFreightRequest,
  ConfirmPipelineRequest,
  CreateFreightRequest,
  CreatePromotionRequest,
  CreatePromotionResponse,
  Decisions,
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
  PromotionDetails,
  RejectFreightRequest,
  ReportConditionRequest,
  RerunRequest,
  StageRunDetails,
  TaskDetails,
  UpdateFreightRequest,
} from './schemas';

/**
 * The REST API as a caller sees it. Every call throws a `ResponseError` of
 * `@backstage/errors` when it is refused; a promotion that the decision refuses
 * throws a {@link PromotionRefusedError}.
 *
 * @public
 */
export interface PromotionsApi {
  listPipelines(
    query?: PageQuery & { entityRef?: string },
  ): Promise<Page<PipelineSummary>>;
  getPipeline(id: string): Promise<PipelineSummary>;
  /** `at`: newest freight first, `freightCursor` of an earlier answer for older ones. */
  getBoard(
    id: string,
    query?: { freightLimit?: number; freightCursor?: string },
  ): Promise<Board>;
  /** Reads the document anew. */
  refreshPipeline(id: string): Promise<PipelineSummary>;
  /** Lists the earlier pipelines that an unconfirmed pipeline resembles. */
  getPipelineIdentity?(id: string): Promise<PipelineIdentity>;
  /** Returns the pipeline, with its earlier id if it continues one. */
  confirmPipeline?(
    id: string,
    request: ConfirmPipelineRequest,
  ): Promise<PipelineSummary>;
  /** `search`: only what has each of these words in what people know it by. */
  listFreight(
    id: string,
    query?: PageQuery & { origin?: string; search?: string },
  ): Promise<Page<FreightWithStatus>>;
  /** By its id or alias. */
  getFreight?(id: string, freight: string): Promise<FreightWithStatus>;
  createFreight(id: string, request: CreateFreightRequest): Promise<Freight>;
  updateFreight(
    id: string,
    freight: string,
    request: UpdateFreightRequest,
  ): Promise<Freight>;
  /** One stage and one freight, all stages of a freight, or all freight of a stage. */
  getDecisions(
    id: string,
    query: { stage?: string; freight?: string },
  ): Promise<Decisions>;
  /** What comes to the stage with the freight, or is taken back. */
  getChanges?(
    id: string,
    query: { stage: string; freight: string },
  ): Promise<FreightChanges>;
  /** How the promotion would change files. */
  previewPromotion?(id: string, request: PreviewRequest): Promise<Preview>;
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
  abortPromotion(promotionId: string): Promise<Promotion>;
  /** What the steps of a promotion wrote; as it is written while it runs. */
  getPromotionLog(promotionId: string, query?: LogQuery): Promise<LogPage>;
  /** What followed once freight was in a stage, newest first. */
  listRuns(
    id: string,
    query?: PageQuery & { stage?: string; freight?: string },
  ): Promise<Page<StageRun>>;
  getRun(runId: string): Promise<StageRunDetails>;
  /** Runs verification, or promotion tasks, again. */
  rerun(runId: string, request: RerunRequest): Promise<StageRun>;
  /** Ends the tasks under way, and the run with them. */
  abortRun(runId: string): Promise<StageRun>;
  getTask(taskId: string): Promise<TaskDetails>;
  getTaskLog(taskId: string, query?: LogQuery): Promise<LogPage>;
  clearFreight(id: string, request: ClearFreightRequest): Promise<void>;
  rejectFreight(id: string, request: RejectFreightRequest): Promise<void>;
  liftRejection(
    id: string,
    request: { stage?: string; freight: string },
  ): Promise<void>;
  /** Takes a clearing back; freight that has entered since stays there. */
  withdrawClearing(
    id: string,
    request: { stage: string; freight: string },
  ): Promise<void>;
  /**
   * Approves, or rejects, what one approval gate asks about. Answers with the
   * decision as it is then. Asking the same again changes nothing.
   */
  approve(id: string, request: ApproveRequest): Promise<Decision>;
  /** Takes the caller's own approval or rejection back. */
  withdrawApproval(
    id: string,
    request: { stage: string; freight: string; gate: string },
  ): Promise<Decision>;
  /** Passes over gates and freezes for one freight and one stage. */
  overrideGates(id: string, request: OverrideRequest): Promise<Override[]>;
  revokeOverride(id: string, overrideId: string): Promise<void>;
  /** Keeps policies from promoting an origin's freight into the stage. */
  setHold(id: string, request: HoldRequest): Promise<Hold>;
  liftHold(
    id: string,
    request: { stage: string; origin: string },
  ): Promise<void>;
  /** For outside systems. Answers with the condition as it is kept. */
  reportCondition(
    id: string,
    stage: string,
    type: string,
    request: ReportConditionRequest,
  ): Promise<Condition>;
  /** Changes of the status of one condition, newest first. */
  listConditionTransitions(
    id: string,
    stage: string,
    type: string,
    query?: PageQuery & { target?: string },
  ): Promise<Page<ConditionTransition>>;
  /** What the caller may approve now. */
  listInbox(
    query?: PageQuery & { pipeline?: string },
  ): Promise<Page<InboxItem>>;
  /** Those of the configuration and of the database, in force or to come. */
  listFreezes(query?: PageQuery): Promise<Page<Freeze>>;
  createFreeze(request: FreezeRequest): Promise<Freeze>;
  updateFreeze(freezeId: string, request: FreezeRequest): Promise<Freeze>;
  /** Ends it: what it kept out may go in again at once. */
  deleteFreeze(freezeId: string): Promise<void>;
  /** In the order in which they are asked; configuration first. */
  listPolicies(query?: PageQuery): Promise<Page<Policy>>;
  createPolicy(request: PolicyRequest): Promise<Policy>;
  updatePolicy(policyId: string, request: PolicyRequest): Promise<Policy>;
  deletePolicy(policyId: string): Promise<void>;
  /** The strictest last; absent where it is not known. */
  listEnvironments?(query?: PageQuery): Promise<Page<Environment>>;
  createEnvironment?(request: EnvironmentRequest): Promise<Environment>;
  listTimeline(
    id: string,
    query?: PageQuery & { stage?: string; freight?: string },
  ): Promise<Page<TimelineEntry>>;
  /** History that was moved out of the way, newest first. */
  listArchive(
    id: string,
    query?: PageQuery & { kind?: ArchivedRecord['kind'] },
  ): Promise<Page<ArchivedRecord>>;
  getHealth(): Promise<EngineHealth>;
}
