import { freightVersion } from '@promotions/backstage-plugin-promotions-common';
import {
  describeMissingArtifacts,
  listMissingArtifacts,
  operations,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { defineAction } from './defineAction';
import { ActionsZod, pipelineName } from './schemas';

export const createFreightAction = defineAction({
  name: 'create-freight',
  title: 'Create a version',
  description:
    'Creates a version, an immutable set of artifacts that can be promoted. Returns the existing version if it has the same artifacts.',
  attributes: { readOnly: false, destructive: false, idempotent: true },
  schema: {
    input: z =>
      z.object({
        pipeline: pipelineName(z),
        artifacts: z
          .array(artifactSchema(z))
          .min(1)
          .describe('The built artifacts'),
        origin: z
          .string()
          .optional()
          .describe('Required if the pipeline has multiple origins'),
        alias: z
          .string()
          .optional()
          .describe('A human-readable name. Generated if omitted'),
        metadata: z.record(z.unknown()).optional(),
        labels: z.record(z.string()).optional(),
      }),
    output: z =>
      z.object({
        created: z.boolean().describe('False if the version already existed'),
        warning: z
          .string()
          .optional()
          .describe('Names the artifacts that its promotions wait for'),
        freight: z.object({
          id: z.string(),
          version: z.string(),
          alias: z.string(),
          origin: z.string(),
          createdBy: z.string(),
          createdAt: z.string(),
        }),
      }),
  },
  run: async ({ pipeline: id, ...body }, api) => {
    const { status, body: freight } = await api.call(operations.createFreight, {
      params: { id },
      body,
    });
    const created = status === 201;
    const version = freightVersion(freight);
    const missing = listMissingArtifacts(freight);
    return {
      created,
      ...(missing.length > 0 && { warning: describeMissingArtifacts(missing) }),
      freight: { ...freight, version },
    };
  },
});

/** The REST request schema validates the required fields of each kind. */
function artifactSchema(z: ActionsZod) {
  const text = () => z.string().optional();
  return z
    .object({
      kind: z.enum(['image', 'chart', 'commit', 'generic']),
      name: text().describe('Key of the artifact in expressions'),
      repository: text().describe('Repository of an image, chart or commit'),
      tag: text().describe('Tag of an image or commit'),
      digest: text().describe('Digest of an image'),
      version: text().describe('Version of a chart or generic artifact'),
      commit: text().describe('Full commit hash'),
      branch: text(),
      subject: text(),
      changeRequest: text().describe(
        'Number of the change request that introduced the commit',
      ),
      author: text(),
      url: text().describe('URL of a generic artifact'),
      createdAt: text().describe('When the artifact was built or committed'),
    })
    .strict();
}
