import { JsonObject } from '@backstage/types';
import { z } from 'zod';
import {
  freezePageSchema,
  environmentPageSchema,
  policyPageSchema,
} from './operations/administration';
import { inboxPageSchema } from './operations/approvals';
import { commitHitPageSchema, versionHitPageSchema } from './operations/bulk';
import { catchUpRequestSchema } from './operations/catchUp';
import { changeLogPageSchema } from './operations/changeLog';
import { deploymentPageSchema } from './operations/delivery';
import {
  freightCheckSchema,
  freightPageSchema,
  originArtifactsSchema,
  retractFreightSchema,
} from './operations/freight';
import {
  archivePageSchema,
  pipelinePageSchema,
  timelinePageSchema,
} from './operations/pipelines';
import { promotionPageSchema } from './operations/promotions';
import { runPageSchema } from './operations/runs';
import { jsonDocumentSchema, permissionListSchema } from './operations/service';
import { conditionTransitionPageSchema } from './operations/stages';
import * as model from '../model';
import * as schemas from './schemas';
import { errorSchema, refusedSchema } from './schemas/errors';
import { trainPageSchema } from './operations/trains';

const namedSchemas: Record<string, z.ZodType> = {
  ApproveRequest: schemas.approveSchema,
  ArchivePage: archivePageSchema,
  ArchivedRecord: schemas.archivedRecordSchema,
  Artifact: model.artifactSchema,
  Board: schemas.boardSchema,
  BoardStage: schemas.boardStageSchema,
  Finding: model.findingSchema,
  BulkPlan: schemas.bulkPlanSchema,
  Calendar: schemas.calendarSchema,
  GeneratedDocument: schemas.generatedDocumentSchema,
  GenerationReport: schemas.generationReportSchema,
  CatchUpPage: schemas.catchUpPageSchema,
  CatchUpPlan: schemas.catchUpPlanSchema,
  CatchUpRequest: catchUpRequestSchema,
  ChangeLogEntry: schemas.changeLogEntrySchema,
  ChangeLogPage: changeLogPageSchema,
  CommitHitPage: commitHitPageSchema,
  ClearFreightRequest: schemas.clearFreightSchema,
  Condition: model.conditionSchema,
  ConditionTransitionPage: conditionTransitionPageSchema,
  CreateFreightRequest: schemas.createFreightSchema,
  CreatePromotionRequest: schemas.createPromotionSchema,
  CreatePromotionResponse: schemas.createPromotionResponseSchema,
  RetryPromotionRequest: schemas.retryPromotionSchema,
  DeclineRequest: schemas.declineSchema,
  RetryPreview: schemas.retryPreviewSchema,
  Decision: model.decisionSchema,
  Decisions: schemas.decisionsSchema,
  DeliveryMetrics: schemas.deliveryMetricsSchema,
  Deployment: schemas.deploymentSchema,
  DeploymentEvent: schemas.deploymentEventSchema,
  DeploymentPage: deploymentPageSchema,
  EngineHealth: schemas.engineHealthSchema,
  Error: errorSchema,
  EventAnswer: schemas.eventAnswerSchema,
  FleetChoices: schemas.fleetChoicesSchema,
  Freeze: model.freezeSchema,
  FreezePage: freezePageSchema,
  FreezePreview: schemas.freezePreviewSchema,
  FreezeScopeRequest: schemas.freezeScopeRequestSchema,
  FreezeRequest: schemas.freezeRequestSchema,
  Freight: model.freightSchema,
  FreightChanges: schemas.freightChangesSchema,
  FreightCheck: freightCheckSchema,
  OriginArtifacts: originArtifactsSchema,
  RetractFreightRequest: retractFreightSchema,
  FreightPage: freightPageSchema,
  FreightRequest: model.freightRequestSchema,
  FreightWithStatus: model.freightWithStatusSchema,
  Gate: model.gateSchema,
  Train: schemas.trainSchema,
  TrainPage: trainPageSchema,
  TrainPlan: schemas.trainPlanSchema,
  TrainRequest: schemas.trainRequestSchema,
  CreateTrainRequest: schemas.createTrainSchema,
  ApproveTrainRequest: schemas.approveTrainSchema,
  ContinueTrainRequest: schemas.continueTrainSchema,
  RollBackTrainRequest: schemas.rollBackTrainSchema,
  Hold: model.holdSchema,
  InboxItem: schemas.inboxItemSchema,
  InboxPage: inboxPageSchema,
  JsonDocument: jsonDocumentSchema,
  LogPage: schemas.logPageSchema,
  MatrixPage: schemas.matrixPageSchema,
  Override: model.overrideSchema,
  OverrideRequest: schemas.overrideRequestSchema,
  Overrides: schemas.overridesSchema,
  ConfirmPipelineRequest: schemas.confirmPipelineSchema,
  StageReadiness: schemas.stageReadinessSchema,
  DocumentReadiness: schemas.documentReadinessSchema,
  DocumentValidation: schemas.documentValidationSchema,
  DocumentWarnings: schemas.documentWarningsSchema,
  ValidateDocumentRequest: schemas.validateDocumentSchema,
  PermissionList: permissionListSchema,
  PipelineIdentity: schemas.pipelineIdentitySchema,
  PipelinePage: pipelinePageSchema,
  PipelineSummary: schemas.pipelineSummarySchema,
  Environment: model.environmentSchema,
  EnvironmentRequest: schemas.environmentRequestSchema,
  Policy: model.policySchema,
  EnvironmentPage: environmentPageSchema,
  PolicyPage: policyPageSchema,
  PolicyRequest: schemas.policyRequestSchema,
  PolicyPreview: schemas.policyPreviewSchema,
  PolicyScopeRequest: schemas.policyScopeRequestSchema,
  RuleReach: schemas.ruleReachSchema,
  Preview: schemas.previewSchema,
  PreviewRequest: schemas.previewRequestSchema,
  Promotion: model.promotionSchema,
  PromotionChanges: schemas.promotionChangesSchema,
  PromotionDetails: schemas.promotionDetailsSchema,
  PromotionPage: promotionPageSchema,
  PromotionRefused: refusedSchema,
  RejectFreightRequest: schemas.rejectFreightSchema,
  ReportConditionRequest: schemas.reportConditionSchema,
  RerunRequest: schemas.rerunRequestSchema,
  CanaryActionRequest: schemas.canaryActionSchema,
  SetHoldRequest: schemas.setHoldSchema,
  StageRun: model.stageRunSchema,
  StageRunDetails: schemas.stageRunDetailsSchema,
  StageRunPage: runPageSchema,
  StageTask: model.stageTaskSchema,
  TaskDetails: schemas.taskDetailsSchema,
  TemplateAssignments: schemas.templateAssignmentsSchema,
  TemplateList: schemas.templateListSchema,
  TemplatePreview: schemas.templatePreviewSchema,
  TemplateRequest: schemas.publishTemplateSchema,
  TemplateRollout: schemas.templateRolloutSchema,
  TemplateVersion: schemas.templateVersionSchema,
  TimelineEntry: model.timelineEntrySchema,
  TimelinePage: timelinePageSchema,
  UpdateFreightRequest: schemas.updateFreightSchema,
  VersionHitPage: versionHitPageSchema,
};

const uri = (name: string) => `#/components/schemas/${name}`;

/**
 * The named schemas of the OpenAPI document. Generating the document throws if
 * a request or response schema is missing here.
 */
export const componentSchemas = {
  toJson(): JsonObject {
    const registry = z.registry<{ id: string }>();
    for (const [id, schema] of Object.entries(namedSchemas)) {
      registry.add(schema, { id });
    }
    const generated = z.toJSONSchema(registry, { uri, io: 'input' }).schemas;
    return Object.fromEntries(
      Object.entries(generated).map(([name, { $schema, $id, ...schema }]) => [
        name,
        schema as JsonObject,
      ]),
    );
  },
  reference(schema: z.ZodType): JsonObject {
    const entry = Object.entries(namedSchemas).find(
      ([, candidate]) => candidate === schema,
    );
    if (!entry) {
      throw new Error(
        'An API schema is not registered as an OpenAPI component',
      );
    }
    return { $ref: uri(entry[0]) };
  },
};
