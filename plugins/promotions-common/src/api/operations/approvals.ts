import { z } from 'zod';
import { decisionSchema } from '../../model';
import { gateApprovePermission, gateOverridePermission } from '../permissions';
import {
  approveSchema,
  inboxItemSchema,
  overrideRequestSchema,
  overridesSchema,
  pageFields,
  pageOf,
} from '../schemas';
import { freightRef, gateId, name } from '../schemas/text';
import { operation } from './operation';
import { overrideParams, pipelineParams } from './parameters';

const tag = 'approvals';

export const inboxPageSchema = pageOf(inboxItemSchema);

export const approvalOperations = {
  listInbox: operation({
    id: 'listInbox',
    method: 'get',
    path: '/inbox',
    tag,
    summary: 'List the requests that are waiting for your approval',
    description:
      'Lists requested promotions and freight that a policy would promote, oldest first. With `promotions.gate.override`, it also lists promotions that request an override. A page can have fewer items than `limit`, or none. Continue until `nextCursor` is absent.',
    permission: gateApprovePermission,
    check: 'perItem',
    query: z.strictObject({
      pipeline: pipelineParams.shape.id.optional(),
      ...pageFields,
    }),
    result: inboxPageSchema,
    success: { 200: 'A page of the inbox.' },
  }),
  approve: operation({
    id: 'approve',
    method: 'post',
    path: '/pipelines/{id}/approvals',
    tag,
    summary: 'Approve or reject at an approval gate or step',
    description:
      'An approval without `from` also requires `promotions.promotion.create`. Only your latest decision counts, and an approval is valid only for the current plan. An approval does not satisfy the `upstream` and `soak` requirements; clear the freight to skip them.',
    permission: gateApprovePermission,
    check: 'asApprover',
    params: pipelineParams,
    body: approveSchema,
    result: decisionSchema,
    success: { 200: 'The updated decision for the freight.' },
    refusals: {
      403: 'You lack the permission, are not an approver for the gate, or made the request yourself.',
      409: 'The plan has changed, the freight can never enter the stage, the step requests approval for a different set, or the pipeline is archived.',
      503: "The gate's approvers could not be read from the catalog. Try again later.",
    },
  }),
  withdrawApproval: operation({
    id: 'withdrawApproval',
    method: 'delete',
    path: '/pipelines/{id}/approvals',
    tag,
    summary: 'Withdraw your approval or rejection',
    permission: gateApprovePermission,
    params: pipelineParams,
    query: z.strictObject({ stage: name, freight: freightRef, gate: gateId }),
    result: decisionSchema,
    success: { 200: 'The updated decision for the freight.' },
  }),
  overrideGates: operation({
    id: 'overrideGates',
    method: 'post',
    path: '/pipelines/{id}/overrides',
    tag,
    summary: 'Override gates and freezes for freight, or a set, in one stage',
    description:
      'An override requires a reason and an expiry. The `origin`, `rejected`, `upstream` and `soak` requirements cannot be overridden. If the gate or the plan changes, the override no longer applies.',
    permission: gateOverridePermission,
    params: pipelineParams,
    body: overrideRequestSchema,
    result: overridesSchema,
    success: { 201: 'The overrides, one for each gate and member.' },
    refusals: {
      409: 'The freight can never enter the stage, or the pipeline is archived.',
    },
  }),
  revokeOverride: operation({
    id: 'revokeOverride',
    method: 'delete',
    path: '/pipelines/{id}/overrides/{overrideId}',
    tag,
    summary: 'Revoke an override',
    permission: gateOverridePermission,
    check: 'inStageOfOverride',
    params: overrideParams,
    success: { 204: 'The override was revoked.' },
  }),
};
