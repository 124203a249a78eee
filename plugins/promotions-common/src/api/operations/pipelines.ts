import { z } from 'zod';
import { timelineEntrySchema } from '../../model';
import {
  pipelineRefreshPermission,
  promotionCreatePermission,
} from '../permissions';
import {
  archivedKindSchema,
  archivedRecordSchema,
  boardSchema,
  confirmPipelineSchema,
  decisionsSchema,
  freightChangesSchema,
  limit,
  pageFields,
  pageOf,
  pipelineIdentitySchema,
  pipelineStateSchema,
  pipelineSummarySchema,
} from '../schemas';
import { apiLimits, entityRef, freightRef, name } from '../schemas/text';
import { operation } from './operation';
import { pipelineParams } from './parameters';

const tag = 'pipelines';

export const pipelinePageSchema = pageOf(pipelineSummarySchema);

export const timelinePageSchema = pageOf(timelineEntrySchema);

export const archivePageSchema = pageOf(archivedRecordSchema);

export const pipelineOperations = {
  listPipelines: operation({
    id: 'listPipelines',
    method: 'get',
    path: '/pipelines',
    tag,
    summary: 'List the pipelines that you can read',
    description:
      'A page can have fewer items than `limit`, or none. Continue until `nextCursor` is absent.',
    query: z.strictObject({
      entityRef: entityRef.optional(),
      state: pipelineStateSchema.optional(),
      ...pageFields,
    }),
    result: pipelinePageSchema,
    success: { 200: 'A page of pipelines.' },
  }),
  getPipeline: operation({
    id: 'getPipeline',
    method: 'get',
    path: '/pipelines/{id}',
    tag,
    summary: 'Get a pipeline with the state of its document',
    params: pipelineParams,
    result: pipelineSummarySchema,
    success: { 200: 'The pipeline.' },
  }),
  getBoard: operation({
    id: 'getBoard',
    method: 'get',
    path: '/pipelines/{id}/board',
    tag,
    summary: 'Get the board shown on the entity tab',
    params: pipelineParams,
    query: z.strictObject({
      freightLimit: limit(apiLimits.boardFreight),
      freightCursor: pageFields.cursor,
    }),
    result: boardSchema,
    success: { 200: 'The board.' },
  }),
  refreshPipeline: operation({
    id: 'refreshPipeline',
    method: 'post',
    path: '/pipelines/{id}/refresh',
    tag,
    summary: 'Reload the document of a pipeline',
    permission: pipelineRefreshPermission,
    params: pipelineParams,
    result: pipelineSummarySchema,
    success: { 200: 'The pipeline, with the updated state of its document.' },
  }),
  getPipelineIdentity: operation({
    id: 'getPipelineIdentity',
    method: 'get',
    path: '/pipelines/{id}/identity',
    tag,
    summary:
      'List the earlier pipelines that an unconfirmed pipeline resembles',
    params: pipelineParams,
    result: pipelineIdentitySchema,
    success: { 200: 'The earlier pipelines.' },
  }),
  confirmPipeline: operation({
    id: 'confirmPipeline',
    method: 'post',
    path: '/pipelines/{id}/identity',
    tag,
    summary: 'Confirm that a pipeline is new, or continues an earlier one',
    description:
      'You need the permission in every stage of both pipelines, and permission to lift the rejections and holds that are not carried over.',
    permission: promotionCreatePermission,
    check: 'inBothPipelines',
    params: pipelineParams,
    body: confirmPipelineSchema,
    result: pipelineSummarySchema,
    success: {
      200: 'The pipeline. If it continues an earlier one, it has the earlier id.',
    },
    refusals: {
      409: 'No confirmation is needed, or the earlier pipeline is still in use.',
    },
  }),
  getDecisions: operation({
    id: 'getDecisions',
    method: 'get',
    path: '/pipelines/{id}/decisions',
    tag,
    summary: 'Get the decisions on whether freight can enter stages',
    description:
      'Omit `stage` to get all stages for the freight, or omit `freight` to get all freight for the stage, newest first. With `limit` or `cursor`, that list is paged. No external system is called.',
    params: pipelineParams,
    query: z
      .strictObject({
        stage: name.optional(),
        freight: freightRef.optional(),
        forApprovers: z
          .stringbool()
          .optional()
          .describe(
            'If `true`, does not assume that the caller requests the promotion, so that their own approval counts.',
          ),
        ...pageFields,
      })
      .refine(
        query => query.stage !== undefined || query.freight !== undefined,
        { message: 'must include `stage`, `freight` or both' },
      )
      .refine(
        query =>
          query.freight === undefined ||
          (query.limit ?? query.cursor) === undefined,
        { message: 'must not combine `freight` with `limit` or `cursor`' },
      ),
    result: decisionsSchema,
    success: { 200: 'The decisions, all evaluated at the same time.' },
  }),
  getChanges: operation({
    id: 'getChanges',
    method: 'get',
    path: '/pipelines/{id}/changes',
    tag,
    summary:
      'Get the commits between the freight that a stage runs and other freight',
    description:
      'If the freight is older than that, these are the commits that would be reverted. Links are included only for hosts with a configured integration.',
    params: pipelineParams,
    query: z.strictObject({ stage: name, freight: freightRef }),
    result: freightChangesSchema,
    success: { 200: 'The changes of each artifact.' },
  }),
  compareFreight: operation({
    id: 'compareFreight',
    method: 'get',
    path: '/pipelines/{id}/compare',
    tag,
    summary: 'Get the commits between any two freight',
    description:
      'If `to` is older than `from`, these are the commits that it lacks.',
    params: pipelineParams,
    query: z.strictObject({ from: freightRef, to: freightRef }),
    result: freightChangesSchema,
    success: { 200: 'The changes of each artifact.' },
  }),
  listTimeline: operation({
    id: 'listTimeline',
    method: 'get',
    path: '/pipelines/{id}/timeline',
    tag,
    summary: 'List timeline entries, newest first',
    params: pipelineParams,
    query: z.strictObject({
      stage: name.optional(),
      freight: freightRef.optional(),
      ...pageFields,
    }),
    result: timelinePageSchema,
    success: { 200: 'A page of the timeline.' },
  }),
  listArchive: operation({
    id: 'listArchive',
    method: 'get',
    path: '/pipelines/{id}/archive',
    tag,
    summary: 'List archived history, newest first',
    params: pipelineParams,
    query: z.strictObject({
      kind: archivedKindSchema.optional(),
      ...pageFields,
    }),
    result: archivePageSchema,
    success: { 200: 'A page of archived records.' },
  }),
};
