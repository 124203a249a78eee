/**
 * The inside of the engine, for the packages of Promotions themselves. It may
 * change with every version; what others can rely on is in the root.
 *
 * @packageDocumentation
 */
export { freezeSelectionInputSchema } from './api/schemas/administration';
export type * from './api/schemas/deploymentEvent';
export type * from './model';
export type { PassChanges } from './plan';
export { mayNotEnter } from './candidate/whyNot';
export * from './conditions/nothingDeployed';
export * from './conditions/version';
export * from './decision/hideStages';
export * from './delivery';
export * from './deployments';
export { leftFor, meaningOf } from './deployments/meaning';
export type { Meaning, ReportedPlace } from './deployments/meaning';
export { didYouMean } from './document/suggest';
export {
  type ParsedPipelines,
  parsePipelineDocumentInSlices,
} from './document/parse';
export { MAX_STAGES } from './document/schema/pipeline';
export * from './environments/named';
export * from './expression/comparisons';
export * from './expression/sourceVariables';
export { pathsOf } from './expression/uses';
export * from './forges';
export * from './freight';
export { memberName, setName, setNameIn } from './freight/name';
export { inStageOrder } from './freight/together';
export {
  decideForApprovers,
  setForApprovers,
} from './candidate/decideForApprovers';
export { healthTypes } from './lifecycle/health';
export { plannedWork } from './plan/promotions';
export { leadingRun } from './plan/runsTogether';
export {
  authorizeTasks,
  bindTaskAuthorizations,
  type PlannedTask,
  planTasks,
} from './plan/taskAuthorization';
export { findApproval } from './decision/gateDecisions';
export * from './releasePlan';
export { artifactTerms } from './search/terms';
export * from './search/VersionSearch';
export { hasStageMoved, waitingFor, waitsUntil } from './plan/starts';
export * from './state';
export { rolledBackBy } from './state/rollbacks';
export * from './status/conditions';
export * from './status/stageState';
export * from './steps';
export { runToEnd } from './support/budget';
export { keptByText } from './support/kept';
export { entityName, listed, withoutMarks } from './support/sentences';
export * from './templates';
export * from './windows/ambiguousZones';
export * from './windows/month';
export * from './windows/spans';

// What the signatures above refer to.
export type {
  AutoPromotionView,
  AutoRollbackView,
  BoardGate,
  BoardStage,
  DeliveryFigures,
  Deployment,
  DocumentError,
  DocumentNeeds,
  DocumentReach,
  DocumentRegistry,
  ParsePipelineOptions,
  STAGE_STATUSES,
  SourceKind,
  StageEnvironment,
  StageFailure,
  StagePermissions,
  StageStatus,
  StepKind,
  StepPlace,
  StepProblem,
  TemplateAssignment,
  TemplateDifference,
  TemplateRollout,
  autoPromotionViewFields,
  autoRollbackViewFields,
  boardGateFields,
  boardStageFields,
  deliveryFiguresFields,
  deploymentFields,
  documentErrorFields,
  stageEnvironmentFields,
  stageFailureFields,
  stagePermissionsFields,
  templateAssignmentFields,
  templateDifferenceFields,
  templateRolloutFields,
} from './index';
