import { z } from 'zod';
import {
  gateApprovePermission,
  promotionAbortPermission,
  promotionCreatePermission,
} from '../permissions';
import {
  approveTrainSchema,
  continueTrainSchema,
  createTrainSchema,
  pageOf,
  rollBackTrainSchema,
  trainPlanSchema,
  trainQueryFields,
  trainRequestSchema,
  trainSchema,
} from '../schemas';
import { operation } from './operation';
import { idempotencyHeaders, trainParams } from './parameters';

const tag = 'trains';

export const trainPageSchema = pageOf(trainSchema);

const onTrain = {
  method: 'post',
  tag,
  check: 'perMember',
  params: trainParams,
  result: trainSchema,
} as const;

export const trainOperations = {
  listTrains: operation({
    id: 'listTrains',
    method: 'get',
    path: '/trains',
    tag,
    summary: 'List the trains of which you can view a member',
    query: z.strictObject(trainQueryFields),
    result: trainPageSchema,
    success: { 200: 'A page of trains, newest first.' },
  }),
  previewTrain: operation({
    id: 'previewTrain',
    method: 'post',
    path: '/trains/preview',
    tag,
    summary: 'Plan a train without creating it',
    description:
      'Give one of `system`, `pipelines` and `continues`. Pipelines of a System that you cannot view are omitted.',
    body: trainRequestSchema,
    result: trainPlanSchema,
    success: { 200: 'At least one row for each pipeline.' },
  }),
  createTrain: operation({
    id: 'createTrain',
    method: 'post',
    path: '/trains',
    tag,
    summary: 'Request the promotions of a train',
    description:
      'Nothing is created if a row of the preview is `refused` or `needsChoice`.',
    permission: promotionCreatePermission,
    check: 'perMember',
    headers: idempotencyHeaders,
    body: createTrainSchema,
    result: trainSchema,
    success: {
      200: 'The train exists already.',
      201: 'The train was created.',
    },
    refusals: { 409: 'A member cannot go, or there is nothing to release.' },
  }),
  getTrain: operation({
    id: 'getTrain',
    method: 'get',
    path: '/trains/{trainId}',
    tag,
    summary: 'Get a train with its members',
    params: trainParams,
    result: trainSchema,
    success: { 200: 'The train.' },
  }),
  approveTrain: operation({
    ...onTrain,
    id: 'approveTrain',
    path: '/trains/{trainId}/approve',
    summary: 'Approve or reject members of a train',
    permission: gateApprovePermission,
    body: approveTrainSchema,
    success: { 200: 'The train.' },
    refusals: { 409: 'A member has changed since it was reviewed.' },
  }),
  continueTrain: operation({
    ...onTrain,
    id: 'continueTrain',
    path: '/trains/{trainId}/continue',
    summary: 'Retry, replace, leave out or pass members of a train',
    description:
      '`leaveOut` and `goOn` need the permission in every member that has not started.',
    permission: promotionCreatePermission,
    body: continueTrainSchema,
    success: { 200: 'The train.' },
    refusals: { 409: 'The action does not apply to a member now.' },
  }),
  withdrawTrain: operation({
    ...onTrain,
    id: 'withdrawTrain',
    path: '/trains/{trainId}/withdraw',
    summary: 'Close a train, and withdraw the members that have not started',
    permission: promotionAbortPermission,
    success: { 200: 'The withdrawn train.' },
    refusals: { 409: 'The train is closed.' },
  }),
  previewTrainRollback: operation({
    id: 'previewTrainRollback',
    method: 'get',
    path: '/trains/{trainId}/rollback',
    tag,
    summary: 'Plan the rollback of a train',
    params: trainParams,
    result: trainPlanSchema,
    success: { 200: 'A row for each member that you can view.' },
    refusals: { 409: 'The train is itself a rollback.' },
  }),
  rollBackTrain: operation({
    ...onTrain,
    id: 'rollBackTrain',
    path: '/trains/{trainId}/rollback',
    summary: 'Close a train, and undo its changes in reverse order',
    description:
      'Withdrawing and aborting its open promotions needs `promotions.promotion.abort`. A member that you may not promote is left.',
    permission: promotionCreatePermission,
    body: rollBackTrainSchema,
    success: {
      200: 'It was rolled back already. Returns that rollback.',
      201: 'The train that rolls it back.',
    },
    refusals: { 409: 'No member can be rolled back.' },
  }),
};
