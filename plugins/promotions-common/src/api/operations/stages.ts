import { z } from 'zod';
import {
  conditionSchema,
  conditionTransitionSchema,
  holdSchema,
} from '../../model';
import {
  conditionReportPermission,
  holdManagePermission,
  promotionCreatePermission,
} from '../permissions';
import {
  canaryActionSchema,
  pageFields,
  pageOf,
  reportConditionSchema,
  setHoldSchema,
} from '../schemas';
import { name } from '../schemas/text';
import { operation } from './operation';
import {
  conditionParams,
  holdParams,
  reportedConditionParams,
  stageParams,
} from './parameters';

const tag = 'stages';

export const conditionTransitionPageSchema = pageOf(conditionTransitionSchema);

export const stageOperations = {
  setHold: operation({
    id: 'setHold',
    method: 'put',
    path: '/pipelines/{id}/stages/{stage}/holds/{origin}',
    tag,
    summary:
      "Set a hold, which stops automatic promotion of an origin's freight into the stage",
    description: 'Manual promotions are still allowed.',
    permission: holdManagePermission,
    params: holdParams,
    body: setHoldSchema,
    result: holdSchema,
    success: { 200: 'The hold.' },
    refusals: { 409: 'The pipeline is archived.' },
  }),
  liftHold: operation({
    id: 'liftHold',
    method: 'delete',
    path: '/pipelines/{id}/stages/{stage}/holds/{origin}',
    tag,
    summary: 'Lift a hold',
    description:
      'If a rollback or an outside change caused the hold, `promotions.promotion.create` is enough.',
    permission: holdManagePermission,
    check: 'orPromoteIfNotDeliberate',
    params: holdParams,
    success: { 204: 'The hold is lifted.' },
  }),
  runCanaryAction: operation({
    id: 'runCanaryAction',
    method: 'post',
    path: '/pipelines/{id}/stages/{stage}/canary-actions',
    tag,
    summary: 'Continue or retry an Argo Rollout, or finish a rollback',
    description:
      "Runs the `action` that one of the stage's `canaries` waits for. Of several requests that name the same wait, only one runs it.",
    permission: promotionCreatePermission,
    params: stageParams,
    body: canaryActionSchema,
    success: { 204: 'Argo CD has run the action.' },
    refusals: {
      409: 'The Rollout has moved on, waits for something else or is blocked, or a grant, an annotation or a right in Argo CD is missing.',
      503: 'Argo CD cannot be reached.',
    },
  }),
  reportCondition: operation({
    id: 'reportCondition',
    method: 'put',
    path: '/pipelines/{id}/stages/{stage}/conditions/{type}',
    tag,
    summary: 'Report a condition of a stage or target',
    description:
      'With a `ttl`, the condition becomes Unknown if it is not reported again in time.',
    permission: conditionReportPermission,
    params: reportedConditionParams,
    body: reportConditionSchema,
    result: conditionSchema,
    success: { 200: 'The stored condition.' },
    refusals: {
      409: 'The stage has the maximum number of conditions, or the pipeline is archived.',
    },
  }),
  listConditionTransitions: operation({
    id: 'listConditionTransitions',
    method: 'get',
    path: '/pipelines/{id}/stages/{stage}/conditions/{type}/transitions',
    tag,
    summary: 'List the transitions of a condition, newest first',
    params: conditionParams,
    query: z.strictObject({ target: name.optional(), ...pageFields }),
    result: conditionTransitionPageSchema,
    success: { 200: 'A page of transitions.' },
  }),
};
