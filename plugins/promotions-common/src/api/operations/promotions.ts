import { z } from 'zod';
import { promotionPhaseSchema, promotionSchema } from '../../model';
import {
  gateOverridePermission,
  promotionAbortPermission,
  promotionCreatePermission,
} from '../permissions';
import {
  createPromotionResponseSchema,
  createPromotionSchema,
  declineSchema,
  pageFields,
  pageOf,
  previewRequestSchema,
  previewSchema,
  promotionChangesSchema,
  promotionDetailsSchema,
  retryPreviewSchema,
  retryPromotionSchema,
} from '../schemas';
import { refusedSchema } from '../schemas/errors';
import { name } from '../schemas/text';
import { operation } from './operation';
import {
  pipelineParams,
  promotionParams,
  idempotencyHeaders,
} from './parameters';

const tag = 'promotions';

export const promotionPageSchema = pageOf(promotionSchema);

export const promotionOperations = {
  listPromotions: operation({
    id: 'listPromotions',
    method: 'get',
    path: '/pipelines/{id}/promotions',
    tag,
    summary: 'List promotions, newest first',
    params: pipelineParams,
    query: z.strictObject({
      stage: name.optional(),
      phase: promotionPhaseSchema.optional(),
      ...pageFields,
    }),
    result: promotionPageSchema,
    success: { 200: 'A page of promotions.' },
  }),
  createPromotion: operation({
    id: 'createPromotion',
    method: 'post',
    path: '/pipelines/{id}/promotions',
    tag,
    summary: 'Promote freight into a stage',
    description:
      'If the freight is not Eligible, the request fails and returns the decision. With `request`, a promotion that only needs approvals or time is created and waits until it can start. If its plan changes meanwhile, repeat the request with `planChange.plan` of the promotion as `plan` to confirm it.',
    permission: promotionCreatePermission,
    check: 'andOverrideIfRequested',
    params: pipelineParams,
    headers: idempotencyHeaders,
    body: createPromotionSchema,
    result: createPromotionResponseSchema,
    success: {
      200: 'Nothing was created: it was a dry run, or the freight is already being promoted into the stage.',
      201: 'The promotion was created.',
    },
    refusals: { 409: 'The freight cannot enter the stage now.' },
    conflict: refusedSchema,
  }),
  previewPromotion: operation({
    id: 'previewPromotion',
    method: 'post',
    path: '/pipelines/{id}/preview',
    tag,
    summary: 'Preview the file changes of a promotion',
    description:
      'Runs the steps of the stage, and stops before the first one that would change an external system. Nothing is pushed or stored. Approvers can preview the items in their inbox without permission to promote.',
    permission: promotionCreatePermission,
    check: 'orPendingApproval',
    params: pipelineParams,
    body: previewRequestSchema,
    result: previewSchema,
    success: { 200: 'The changed files.' },
    refusals: { 409: 'The pipeline is archived.' },
  }),
  getPromotion: operation({
    id: 'getPromotion',
    method: 'get',
    path: '/promotions/{promotionId}',
    tag,
    summary: 'Get a promotion with its steps',
    params: promotionParams,
    result: promotionDetailsSchema,
    success: { 200: 'The promotion.' },
  }),
  previewRetry: operation({
    id: 'previewRetry',
    method: 'get',
    path: '/promotions/{promotionId}/retry',
    tag,
    summary: 'Get what a retry of a promotion would do',
    params: promotionParams,
    result: retryPreviewSchema,
    success: { 200: 'The decision and the first step, or the conflict.' },
  }),
  retryPromotion: operation({
    id: 'retryPromotion',
    method: 'post',
    path: '/promotions/{promotionId}/retry',
    tag,
    summary: 'Retry a failed, errored or aborted promotion',
    description:
      'Creates a new promotion of the same freight, subject to the same decision as any other. It continues at the failed step if that is safe, and otherwise starts from the beginning; see `promotion.retryStart`. A retried rollback is a rollback. Other retries never replace a newer version.',
    permission: promotionCreatePermission,
    check: 'andOverrideIfRequested',
    params: promotionParams,
    headers: idempotencyHeaders,
    body: retryPromotionSchema,
    result: createPromotionResponseSchema,
    success: {
      200: 'Nothing was created: the promotion was already retried, or the freight is being promoted into the stage.',
      201: 'The retry was created.',
    },
    refusals: {
      409: 'The freight cannot enter the stage now, or the promotion has not failed or is superseded.',
    },
    conflict: refusedSchema,
  }),
  getPromotionChanges: operation({
    id: 'getPromotionChanges',
    method: 'get',
    path: '/promotions/{promotionId}/changes',
    tag,
    summary: 'Get the commits and file changes that a promotion shipped',
    description:
      'File changes need the same permission as a preview. A diff is truncated after 100,000 characters, and all diffs after 1,000,000.',
    params: promotionParams,
    result: promotionChangesSchema,
    success: { 200: 'The changes.' },
  }),
  abortPromotion: operation({
    id: 'abortPromotion',
    method: 'post',
    path: '/promotions/{promotionId}/abort',
    tag,
    summary: 'Abort a pending or running promotion',
    permission: promotionAbortPermission,
    params: promotionParams,
    result: promotionSchema,
    success: {
      200: 'The promotion. A running promotion ends after its current step has stopped.',
    },
    refusals: { 409: 'The promotion has already ended.' },
  }),
  withdrawRequest: operation({
    id: 'withdrawRequest',
    method: 'post',
    path: '/promotions/{promotionId}/withdraw',
    tag,
    summary: 'Abort a promotion, unless it has started',
    permission: promotionAbortPermission,
    params: promotionParams,
    result: promotionSchema,
    success: { 200: 'The aborted promotion.' },
    refusals: { 409: 'The promotion has already started or ended.' },
  }),
  confirmRequest: operation({
    id: 'confirmRequest',
    method: 'post',
    path: '/promotions/{promotionId}/confirm',
    tag,
    summary: 'Confirm a pending promotion',
    description:
      'Confirms a rollback whose stage has recovered, and makes the caller its requester. Or starts a promotion whose version fails in an earlier stage. The checks of a new request apply.',
    permission: promotionCreatePermission,
    params: promotionParams,
    result: promotionSchema,
    success: { 200: 'The promotion, which may have started.' },
    refusals: {
      409: 'There is nothing to confirm, or a new request would be refused.',
    },
  }),
  declineRequest: operation({
    id: 'declineRequest',
    method: 'post',
    path: '/promotions/{promotionId}/decline',
    tag,
    summary: 'Decline the override that a pending promotion requests',
    description:
      'The promotion stays pending, and does not start until a user requests it again.',
    permission: gateOverridePermission,
    params: promotionParams,
    body: declineSchema,
    result: promotionSchema,
    success: { 200: 'The promotion.' },
    refusals: { 409: 'The promotion does not request an override.' },
  }),
};
