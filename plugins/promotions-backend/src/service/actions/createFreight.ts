import { JsonObject } from '@backstage/types';
import { CreateFreightRequest } from '@promotions/backstage-plugin-promotions-common';
import { operations } from '@promotions/backstage-plugin-promotions-common/engine';
import { createFreight } from '../router/calls';
import { parseAs } from '../../lib/http/parse';
import { ActionsRegistryService } from '../../alpha';
import type { ActionContext } from './registerActions';
import { ActionsZod, pipelineId } from './schemas';

export function registerCreateFreight(
  registry: ActionsRegistryService,
  context: ActionContext,
): void {
  registry.register({
    name: 'create-freight',
    title: 'Create freight',
    description:
      'Creates freight, a fixed set of artifact versions, which can then be promoted. The same artifacts again return the freight that exists.',
    attributes: { readOnly: false, destructive: false, idempotent: true },
    schema: {
      input: z =>
        z.object({
          pipeline: pipelineId(z),
          artifacts: z
            .array(artifactSchema(z))
            .min(1)
            .describe('What has been built'),
          origin: z
            .string()
            .optional()
            .describe('Needed if the pipeline has several origins'),
          alias: z
            .string()
            .optional()
            .describe('A readable name. Without it, one is made up'),
          metadata: z.record(z.unknown()).optional(),
          labels: z.record(z.string()).optional(),
        }),
      output: z =>
        z.object({
          created: z.boolean().describe('false if it existed before'),
          freight: z.object({
            id: z.string(),
            alias: z.string(),
            origin: z.string(),
            createdBy: z.string(),
            createdAt: z.string(),
          }),
        }),
    },
    action: async ({ input, credentials }) => {
      const { pipeline, ...fields } = input;
      const { id } = parseAs(operations.createFreight.params, { id: pipeline });
      const request = parseAs(operations.createFreight.body!, fields);
      const caller = context.callerOf(credentials);
      return {
        output: await context.audited(
          'create-freight',
          caller,
          { id, ...auditedOf(request) },
          () => createFreight(context, caller, id, request),
        ),
      };
    },
  });
}

/** As of requests: artifacts and metadata may be long, and secret. */
function auditedOf(request: CreateFreightRequest): JsonObject {
  const { origin, alias, labels } = request;
  return {
    ...(origin && { origin }),
    ...(alias && { alias }),
    ...(labels && { labels }),
  };
}

/** What each kind needs is checked as in requests. */
function artifactSchema(z: ActionsZod) {
  const text = () => z.string().optional();
  return z
    .object({
      kind: z.enum(['image', 'chart', 'commit', 'generic']),
      name: text().describe('Its key in expressions'),
      repository: text().describe('Of an image, a chart or a commit'),
      tag: text().describe('Of an image or a commit'),
      digest: text().describe('Of an image'),
      version: text().describe('Of a chart, or of something generic'),
      commit: text().describe('Full hash'),
      branch: text(),
      subject: text(),
      changeRequest: text().describe('Number of the one that brought a commit'),
      author: text(),
      url: text().describe('Of something generic'),
      createdAt: text().describe('When it was built or committed'),
    })
    .strict();
}
