import { z } from 'zod';
import {
  artifactSchema,
  freightSchema,
  freightWithStatusSchema,
} from '../../model';
import {
  freightApprovePermission,
  freightCreatePermission,
  freightRejectPermission,
} from '../permissions';
import {
  clearFreightSchema,
  createFreightSchema,
  pageFields,
  pageOf,
  rejectFreightSchema,
  updateFreightSchema,
} from '../schemas';
import { apiLimits, freightRef, name, prose } from '../schemas/text';
import { operation } from './operation';
import { freightParams, pipelineParams } from './parameters';

const tag = 'freight';

export const freightPageSchema = pageOf(freightWithStatusSchema);

export const originArtifactsSchema = z.object({
  items: z.array(
    z.object({
      choices: z
        .array(z.array(artifactSchema))
        .describe(
          'Newest first. Each is an artifact, followed by the commit that it was built from, if that is known.',
        ),
      image: z
        .string()
        .optional()
        .describe('The repository of an `image` subscription.'),
      error: z.string().optional().describe('Why the list may be outdated.'),
    }),
  ),
});

export const freightCheckSchema = z.object({
  warnings: z.array(z.string()),
  hasMissing: z
    .boolean()
    .optional()
    .describe('Set if an artifact does not exist. See `allowMissing`.'),
  existing: freightSchema
    .optional()
    .describe('The freight that already has these artifacts.'),
});

export const retractFreightSchema = z.strictObject({
  freight: freightRef,
  reason: prose(apiLimits.reason).optional(),
});

export const freightOperations = {
  listFreight: operation({
    id: 'listFreight',
    method: 'get',
    path: '/pipelines/{id}/freight',
    tag,
    summary: 'List freight with its status, newest first',
    params: pipelineParams,
    query: z.strictObject({
      origin: name.optional(),
      search: prose(apiLimits.reference)
        .optional()
        .describe(
          'Returns only freight that matches all of these words, ignoring case. Searches the alias, origin, creator and labels; artifact names, versions, tags, digests and image repositories; and commit subjects, authors and branches. A word also matches the prefix of a freight id or commit hash.',
        ),
      ...pageFields,
    }),
    result: freightPageSchema,
    success: { 200: 'A page of freight.' },
  }),
  createFreight: operation({
    id: 'createFreight',
    method: 'post',
    path: '/pipelines/{id}/freight',
    tag,
    summary: 'Create freight',
    description:
      'The id is a hash of the origin and the artifacts, so a repeated request returns the same freight. The origin is optional if the pipeline has only one.',
    permission: freightCreatePermission,
    params: pipelineParams,
    body: createFreightSchema,
    result: freightSchema,
    success: {
      200: 'The freight already existed.',
      201: 'The freight was created.',
    },
    refusals: {
      409: 'The alias is already used by other freight in the pipeline.',
    },
  }),
  listOriginArtifacts: operation({
    id: 'listOriginArtifacts',
    method: 'get',
    path: '/pipelines/{id}/artifacts',
    tag,
    summary: 'List the artifacts from which freight of an origin can be made',
    description: 'Queries the sources, and returns up to 50 artifacts of each.',
    permission: freightCreatePermission,
    params: pipelineParams,
    query: z.strictObject({ origin: name }),
    result: originArtifactsSchema,
    success: { 200: 'One item for each subscription of the origin.' },
  }),
  checkFreight: operation({
    id: 'checkFreight',
    method: 'post',
    path: '/pipelines/{id}/freight-checks',
    tag,
    summary: 'Check new freight for likely mistakes, without creating it',
    permission: freightCreatePermission,
    params: pipelineParams,
    body: createFreightSchema,
    result: freightCheckSchema,
    success: { 200: 'The warnings, if any.' },
  }),
  retractFreight: operation({
    id: 'retractFreight',
    method: 'post',
    path: '/pipelines/{id}/retractions',
    tag,
    summary: 'Retract freight that was created by mistake',
    description:
      'It is no longer suggested, its promotions stop, and any other freight can replace it. Creating it again undoes this.',
    permission: freightCreatePermission,
    params: pipelineParams,
    body: retractFreightSchema,
    success: { 204: 'The freight is retracted.' },
    refusals: {
      409: 'A final stage runs the freight.',
    },
  }),
  getFreight: operation({
    id: 'getFreight',
    method: 'get',
    path: '/pipelines/{id}/freight/{freight}',
    tag,
    summary: 'Get freight by id or alias',
    params: freightParams,
    result: freightWithStatusSchema,
    success: { 200: 'The freight.' },
  }),
  updateFreight: operation({
    id: 'updateFreight',
    method: 'patch',
    path: '/pipelines/{id}/freight/{freight}',
    tag,
    summary:
      'Update the alias, metadata or labels of freight, or allow missing artifacts',
    description: 'New metadata and labels replace all previous ones.',
    permission: freightCreatePermission,
    params: freightParams,
    body: updateFreightSchema,
    result: freightSchema,
    success: { 200: 'The updated freight.' },
    refusals: {
      409: 'The alias is already used by other freight in the pipeline.',
    },
  }),
  clearFreight: operation({
    id: 'clearFreight',
    method: 'post',
    path: '/pipelines/{id}/clearings',
    tag,
    summary:
      'Clear freight for a stage, which skips upstream stages and soak time',
    permission: freightApprovePermission,
    params: pipelineParams,
    body: clearFreightSchema,
    success: { 204: 'The freight is cleared.' },
  }),
  withdrawClearing: operation({
    id: 'withdrawClearing',
    method: 'delete',
    path: '/pipelines/{id}/clearings',
    tag,
    summary: 'Withdraw the clearing of freight for a stage',
    description:
      'If the freight has already entered the stage, it stays there.',
    permission: freightApprovePermission,
    params: pipelineParams,
    query: z.strictObject({ stage: name, freight: freightRef }),
    success: { 204: 'The freight is no longer cleared.' },
  }),
  rejectFreight: operation({
    id: 'rejectFreight',
    method: 'post',
    path: '/pipelines/{id}/rejections',
    tag,
    summary: 'Reject freight for a stage or the whole pipeline',
    permission: freightRejectPermission,
    check: 'inRejectedStages',
    params: pipelineParams,
    body: rejectFreightSchema,
    success: { 204: 'The freight is rejected.' },
  }),
  liftRejection: operation({
    id: 'liftRejection',
    method: 'delete',
    path: '/pipelines/{id}/rejections',
    tag,
    summary: 'Withdraw a rejection',
    description:
      'Pass the same `stage` as in the rejection. Omit it if the rejection was for the whole pipeline.',
    permission: freightRejectPermission,
    check: 'inStagesOfRejection',
    params: pipelineParams,
    query: z.strictObject({ stage: name.optional(), freight: freightRef }),
    success: { 204: 'The freight is no longer rejected.' },
  }),
};
