import {
  createConditionExports,
  createPermissionRule,
} from '@backstage/plugin-permission-node';
import { z } from 'zod';
import {
  matchesPipeline,
  matchesStage,
  PipelineFilter,
  StageFilter,
} from './filters';
import {
  promotionsPipelineResourceRef,
  promotionsStageResourceRef,
} from './resources';

const claims = z.object({
  claims: z
    .array(z.string())
    .describe(
      'Entity references of possible owners, such as the ownershipEntityRefs of a user',
    ),
});

const stageNames = z.object({
  names: z
    .array(z.string())
    .min(1)
    .describe('Stage names, with the wildcards * and ?'),
});

const environmentNames = z.object({
  names: z.array(z.string()).min(1).describe('Environment names'),
});

const stageLabel = z.object({
  label: z.string().describe('Label name'),
  values: z
    .array(z.string())
    .optional()
    .describe('Allowed values of the label. Default: any value'),
});

// Each rule uses the same filter for `apply` and `toQuery`, so that lists and
// single checks always agree.

const ownerFilter = (params: { claims: string[] }): PipelineFilter => ({
  owners: params.claims,
});

const nameFilter = (params: { names: string[] }): StageFilter => ({
  names: params.names,
});

const environmentFilter = (params: { names: string[] }): StageFilter => ({
  environments: params.names,
});

const environmentOwnerFilter = (params: { claims: string[] }): StageFilter => ({
  environmentOwners: params.claims,
});

const labelFilter = (params: {
  label: string;
  values?: string[];
}): StageFilter => ({ label: params.label, values: params.values });

const isPipelineEntityOwner = createPermissionRule({
  name: 'IS_ENTITY_OWNER',
  description: 'Allow pipelines whose entity has one of the owners',
  resourceRef: promotionsPipelineResourceRef,
  paramsSchema: claims,
  apply: (pipeline, params) => matchesPipeline(ownerFilter(params), pipeline),
  toQuery: ownerFilter,
});

const isStageEntityOwner = createPermissionRule({
  name: 'IS_ENTITY_OWNER',
  description: 'Allow stages of pipelines whose entity has one of the owners',
  resourceRef: promotionsStageResourceRef,
  paramsSchema: claims,
  apply: (stage, params) => matchesStage(ownerFilter(params), stage),
  toQuery: ownerFilter,
});

const hasStage = createPermissionRule({
  name: 'HAS_STAGE',
  description: 'Allow stages with one of the names',
  resourceRef: promotionsStageResourceRef,
  paramsSchema: stageNames,
  apply: (stage, params) => matchesStage(nameFilter(params), stage),
  toQuery: nameFilter,
});

const hasStageLabel = createPermissionRule({
  name: 'HAS_STAGE_LABEL',
  description: 'Allow stages that have the label with one of the values',
  resourceRef: promotionsStageResourceRef,
  paramsSchema: stageLabel,
  apply: (stage, params) => matchesStage(labelFilter(params), stage),
  toQuery: labelFilter,
});

const isInEnvironment = createPermissionRule({
  name: 'IN_ENVIRONMENT',
  description: 'Allow stages that belong to one of the environments',
  resourceRef: promotionsStageResourceRef,
  paramsSchema: environmentNames,
  apply: (stage, params) => matchesStage(environmentFilter(params), stage),
  toQuery: environmentFilter,
});

const isEnvironmentOwner = createPermissionRule({
  name: 'IS_ENVIRONMENT_OWNER',
  description: 'Allow stages of environments that have one of the owners',
  resourceRef: promotionsStageResourceRef,
  paramsSchema: claims,
  apply: (stage, params) => matchesStage(environmentOwnerFilter(params), stage),
  toQuery: environmentOwnerFilter,
});

/**
 * Permission rules for pipelines.
 *
 * @public
 */
export const promotionsPipelineRules = {
  isEntityOwner: isPipelineEntityOwner,
};

/**
 * Permission rules for stages.
 *
 * @public
 */
export const promotionsStageRules = {
  isEntityOwner: isStageEntityOwner,
  hasStage,
  hasStageLabel,
  isInEnvironment,
  isEnvironmentOwner,
};

const pipelineExports = createConditionExports({
  resourceRef: promotionsPipelineResourceRef,
  rules: promotionsPipelineRules,
});

const stageExports = createConditionExports({
  resourceRef: promotionsStageResourceRef,
  rules: promotionsStageRules,
});

/**
 * Pipeline conditions for use in a permission policy.
 *
 * @public
 */
export const promotionsPipelineConditions = pipelineExports.conditions;

/**
 * Creates a conditional policy decision from pipeline conditions.
 *
 * @public
 */
export const createPromotionsPipelineConditionalDecision =
  pipelineExports.createConditionalDecision;

/**
 * Stage conditions for use in a permission policy.
 *
 * @public
 */
export const promotionsStageConditions = stageExports.conditions;

/**
 * Creates a conditional policy decision from stage conditions.
 *
 * @example
 * ```ts
 * createPromotionsStageConditionalDecision(permission, {
 *   allOf: [
 *     promotionsStageConditions.isEntityOwner({ claims }),
 *     { not: promotionsStageConditions.hasStage({ names: ['prod*'] }) },
 *   ],
 * });
 * ```
 *
 * @public
 */
export const createPromotionsStageConditionalDecision =
  stageExports.createConditionalDecision;
