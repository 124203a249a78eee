import { TemplateAssignment, TemplateRollout } from '../model';
import { FreezeScopeRequest } from './schemas/administration';
import {
  Calendar,
  CalendarQuery,
  FreezePreview,
  PolicyPreview,
} from './schemas/calendar';
import { GeneratedDocument, GenerationReport } from './schemas/generated';
import { CatchUpPage, CatchUpPlan } from './schemas/catchUp';
import { ChangeLogEntry, ChangeLogQuery } from './schemas/changeLog';
import { CommitHit, CommitQuery } from './schemas/commits';
import { FleetChoices, MatrixPage, MatrixQuery } from './schemas/matrix';
import { BulkQuery, BulkRow, VersionHit, VersionQuery } from './schemas/bulk';
import {
  DeliveryMetrics,
  DeliveryQuery,
  Deployment,
  DeploymentQuery,
} from './schemas/delivery';
import { Page } from './schemas/page';

import {
  TemplatePreview,
  TemplateSummary,
  TemplateVersion,
} from './schemas/templates';
import {
  ApproveTrainRequest,
  ContinueTrainRequest,
  CreateTrainRequest,
  RollBackTrainRequest,
  Train,
  TrainPlan,
  TrainQuery,
  TrainRequest,
} from './schemas';

/**
 * The REST API operations that span many pipelines. They throw the same errors
 * as {@link PromotionsApi}.
 *
 * @public
 */
export interface FleetApi {
  // Fleet matrix
  getMatrix(query?: MatrixQuery): Promise<MatrixPage>;
  getFleetChoices(): Promise<FleetChoices>;
  // Version search and bulk actions
  findVersions(query: VersionQuery): Promise<Page<VersionHit>>;
  findCommits(query: CommitQuery): Promise<Page<CommitHit>>;
  /** Read-only. Apply each row with the operation for a single pipeline. */
  planBulk(query: BulkQuery): Promise<{ items: BulkRow[] }>;
  // Release trains
  listTrains(query?: TrainQuery): Promise<Page<Train>>;
  previewTrain(request: TrainRequest): Promise<TrainPlan>;
  createTrain(
    request: CreateTrainRequest,
    options?: { idempotencyKey?: string },
  ): Promise<Train>;
  getTrain(trainId: string): Promise<Train>;
  approveTrain(trainId: string, request: ApproveTrainRequest): Promise<Train>;
  continueTrain(trainId: string, request: ContinueTrainRequest): Promise<Train>;
  withdrawTrain(trainId: string): Promise<Train>;
  previewTrainRollback(trainId: string): Promise<TrainPlan>;
  /** Returns the train that rolls it back. */
  rollBackTrain(trainId: string, request: RollBackTrainRequest): Promise<Train>;
  // Delivery metrics
  getDeliveryMetrics(query?: DeliveryQuery): Promise<DeliveryMetrics>;
  listDeployments(query?: DeploymentQuery): Promise<Page<Deployment>>;
  // Change log
  listChangeLog(query?: ChangeLogQuery): Promise<Page<ChangeLogEntry>>;
  // Catching up after a restore
  planCatchUp(query?: { cursor?: string }): Promise<CatchUpPage>;
  applyCatchUp(
    plan: Pick<CatchUpPlan, 'pipelineId' | 'digest'>,
  ): Promise<CatchUpPlan>;
  // Calendar and scope previews
  getCalendar(query?: CalendarQuery): Promise<Calendar>;
  previewFreeze(scope: FreezeScopeRequest): Promise<FreezePreview>;
  previewFreezeEnd(freezeId: string): Promise<FreezePreview>;
  previewPolicy(
    scope: Omit<FreezeScopeRequest, 'selection'>,
  ): Promise<PolicyPreview>;
  // Pipelines from annotations
  getGeneratedDocument(id: string): Promise<GeneratedDocument>;
  getGenerationReport(): Promise<GenerationReport>;
  // Pipeline templates
  listTemplates(): Promise<{ items: TemplateSummary[] }>;
  listTemplateAssignments(): Promise<{
    items: TemplateAssignment[];
    generatedFor?: string[];
  }>;
  publishTemplate(request: { document: string }): Promise<TemplateVersion>;
  previewTemplateRollout(
    template: string,
    rollout: TemplateRollout,
  ): Promise<TemplatePreview>;
  /** Returns immediately. Use `listTemplates` to track progress. */
  setTemplateRollout(
    template: string,
    rollout: TemplateRollout,
  ): Promise<TemplateRollout>;
}
