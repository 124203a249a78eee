import { z } from 'zod';
import {
  deploymentEventSchema,
  engineHealthSchema,
  eventAnswerSchema,
} from '../schemas';
import { operation } from './operation';

export const jsonDocumentSchema = z.record(z.string(), z.unknown());

export const permissionListSchema = z.object({
  permissions: z.array(z.string()),
});

export const serviceOperations = {
  receiveDeploymentEvent: operation({
    id: 'receiveDeploymentEvent',
    method: 'post',
    path: '/events/deployments',
    tag: 'events',
    summary: 'Report a deployment',
    description:
      "`X-Promotions-Sender` identifies the sender. `X-Signature: sha256=<hex>` (or sha384, sha512) is the HMAC of the raw body, keyed with one of the sender's secrets. By default, `at` must be within five minutes of the current time; re-sign older events. An event with a duplicate `id` is accepted and ignored. A sender can instead be configured to use a token (`Authorization: Bearer`), or the Flux or Argo CD format.",
    access: 'signature',
    headers: z.object({
      'x-promotions-sender': z.string(),
      'x-signature': z.string().optional(),
    }),
    body: deploymentEventSchema,
    result: eventAnswerSchema,
    success: { 202: 'Accepted and stored, even if it changes nothing.' },
    refusals: {
      401: 'The signature is missing or invalid, or `at` is too far from the current time.',
      403: 'The sender is not allowed to report for this pipeline.',
      404: 'The pipeline does not exist.',
      413: 'The body is too large.',
      415: 'The body is compressed.',
      422: 'The event has no revision, or refers to an unknown stage or target.',
      429: 'Too many events. Retry after the number of seconds in `Retry-After`.',
      503: 'The event could not be stored. Retry after the number of seconds in `Retry-After`.',
    },
  }),
  listPermissions: operation({
    id: 'listPermissions',
    method: 'get',
    path: '/permissions',
    tag: 'service',
    summary: 'List your permissions that apply to no pipeline or stage',
    result: permissionListSchema,
    success: { 200: 'The names of the permissions.' },
  }),
  getOpenApi: operation({
    id: 'getOpenApi',
    method: 'get',
    path: '/openapi.json',
    tag: 'service',
    summary: 'Get this OpenAPI document',
    result: jsonDocumentSchema,
    success: { 200: 'An OpenAPI document.' },
  }),
  getPipelineSchema: operation({
    id: 'getPipelineSchema',
    method: 'get',
    path: '/schemas/pipeline.json',
    tag: 'service',
    summary: 'Get the JSON Schema of pipeline documents, for editors',
    access: 'public',
    result: jsonDocumentSchema,
    success: { 200: 'A JSON Schema.' },
  }),
  getHealth: operation({
    id: 'getHealth',
    method: 'get',
    path: '/health',
    tag: 'service',
    summary: 'Get the health of the engine',
    description:
      'Contains only numbers and states, so monitoring does not need a token.',
    access: 'public',
    result: engineHealthSchema,
    success: { 200: 'The size and age of the backlog.' },
    refusals: { 503: 'The engine is `down` or `misconfigured`.' },
  }),
};

/** The response header with the backend's version. */
export const VERSION_HEADER = 'X-Promotions-Version';
