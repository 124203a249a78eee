import {
  DiscoveryService,
  resolveSafeChildPath,
  UrlReaderService,
} from '@backstage/backend-plugin-api';
import { Entity } from '@backstage/catalog-model';
import { ConflictError, InputError, NotFoundError } from '@backstage/errors';
import { ScmIntegrationRegistry } from '@backstage/integration';
import { createTemplateAction } from '@backstage/plugin-scaffolder-node';
import {
  DEFAULT_PIPELINE_FILE,
  PIPELINE_REF_ANNOTATION,
} from '@promotions/backstage-plugin-promotions-common';
import { MAX_STAGES } from '@promotions/backstage-plugin-promotions-common/engine';
import { mkdir, writeFile } from 'node:fs/promises';
import { dirname } from 'node:path';
import { ComponentRepository } from '../pipeline/ComponentRepository';
import { pipelineDocument } from '../pipeline/document';
import { deploymentFiles, DEPLOYMENTS } from '../pipeline/request';
import { annotate } from '../yaml/annotate';

/** Writes what a pull request is to change, and nothing else. */
export function createAddPipelineAction(options: {
  discovery: DiscoveryService;
  integrations: ScmIntegrationRegistry;
  reader: UrlReaderService;
  /** Repositories are read with credentials of the person only. */
  requireToken: boolean;
}) {
  const { discovery, integrations, reader, requireToken } = options;
  return createTemplateAction({
    id: 'promotions:add-pipeline',
    description:
      'Writes a pipeline document for a component, and the file that declares the component with the annotation, into the workspace. Their paths are those of the repository, so that a pull request can be opened next.',
    supportsDryRun: true,
    schema: {
      input: {
        entity: z =>
          z.record(z.any()).describe('The component, from catalog:fetch'),
        stages: z =>
          z
            .array(
              z.object({
                name: z.string(),
                approval: z
                  .boolean()
                  .optional()
                  .describe('Whether somebody has to approve first'),
              }),
            )
            .min(1)
            .max(MAX_STAGES)
            .describe('In the order in which versions pass them'),
        deployment: z =>
          z
            .enum(DEPLOYMENTS)
            .describe(
              'commit and pull-request write the version into a file; reported: another tool deploys, and reports it',
            ),
        description: z => z.string().optional(),
        approvers: z =>
          z
            .array(z.string())
            .optional()
            .describe(
              'Users and groups. Default: everybody with the permission',
            ),
        file: z =>
          z
            .string()
            .optional()
            .describe(
              'YAML file with the version, from the root of the repository. {stage} stands for the name of the stage. Default: deploy/{stage}/values.yaml',
            ),
        key: z =>
          z
            .string()
            .optional()
            .describe('Key of the version in that file. Default: image.tag'),
        repository: z =>
          z
            .string()
            .optional()
            .describe(
              'Address of the repository with these files. Default: that of the component',
            ),
        branch: z =>
          z.string().optional().describe('Of that repository. Default: main'),
        token: z =>
          z.string().optional().describe('To read the repository with'),
      },
      output: {
        pipeline: z => z.string().describe('Name of the pipeline'),
        repoUrl: z =>
          z.string().describe('For the action that opens the pull request'),
        branch: z => z.string().describe('That the pull request goes to'),
        files: z => z.array(z.string()).describe('What has been written'),
      },
    },
    async handler(ctx) {
      const { token, repository: elsewhere, branch, ...request } = ctx.input;
      if (requireToken && !token) {
        throw new InputError(
          'This Backstage reads repositories with credentials of the person. Give their token.',
        );
      }
      const entity = request.entity as Entity;
      /** @throws NotAllowedError if it lies elsewhere */
      const inWorkspace = (path: string) =>
        resolveSafeChildPath(ctx.workspacePath, path);
      const repository = new ComponentRepository(entity, {
        integrations,
        reader,
        token,
      });
      const { path: declaration, repository: own } = repository.file;
      const declared = await repository.read(declaration);
      if (declared === undefined) {
        throw new NotFoundError(`There is no file ${repository.file.url}.`);
      }

      const pipeline = pipelineName(entity);
      const name = await freeName(repository, pipeline);
      const files = new Map([
        [
          declaration,
          annotate(declared, entity, {
            name: PIPELINE_REF_ANNOTATION,
            value: repository.reference(name),
          }),
        ],
        [
          repository.beside(name),
          await pipelineDocument(request, {
            name: pipeline,
            repository: elsewhere
              ? { url: elsewhere, branch: branch ?? 'main' }
              : { url: own.toString(), branch: repository.file.branch },
            schema: `${await discovery.getExternalBaseUrl(
              'promotions',
            )}/schemas/pipeline.json`,
          }),
        ],
      ]);
      // A promotion sets the version in a file that exists.
      const values = deploymentFiles(request);
      for (const path of elsewhere ? [] : values) {
        inWorkspace(path);
        if ((await repository.read(path)) === undefined) {
          files.set(path, '# Promotions write the version here.\n');
        }
      }

      for (const [path, text] of files) {
        const target = inWorkspace(path);
        await mkdir(dirname(target), { recursive: true });
        await writeFile(target, text);
        ctx.logger.info(`Wrote ${path}`);
      }
      ctx.output('pipeline', pipeline);
      ctx.output('repoUrl', repository.repoUrl);
      ctx.output('branch', repository.file.branch);
      ctx.output('files', [...files.keys()]);
    },
  });
}

/** Names of entities may have characters that those of pipelines may not. */
function pipelineName({ metadata }: Entity): string {
  return metadata.name
    .toLocaleLowerCase('en-US')
    .replace(/[^a-z0-9]+/g, '-')
    .replace(/^-|-$/g, '');
}

/** Another component may have its pipeline in the same folder. */
async function freeName(
  repository: ComponentRepository,
  pipeline: string,
): Promise<string> {
  for (const name of [
    DEFAULT_PIPELINE_FILE,
    `${pipeline}.${DEFAULT_PIPELINE_FILE}`,
  ]) {
    if ((await repository.read(repository.beside(name))) === undefined) {
      return name;
    }
  }
  throw new ConflictError(
    `There is a pipeline document for ${pipeline} already, beside the file that declares the component.`,
  );
}
