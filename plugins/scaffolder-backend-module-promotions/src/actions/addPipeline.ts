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
import { MAX_STAGES } from '@promotions/backstage-plugin-promotions-common/internal';
import { mkdir, writeFile } from 'node:fs/promises';
import { dirname } from 'node:path';
import { ComponentRepository } from '../pipeline/ComponentRepository';
import { pipelineDocument } from '../pipeline/document';
import { formatGrant } from '../pipeline/grant';
import { deploymentFiles, DEPLOYMENTS } from '../pipeline/request';
import { annotate } from '../yaml/annotate';

/** Writes only the files that the pull request should change. */
export function createAddPipelineAction(options: {
  discovery: DiscoveryService;
  integrations: ScmIntegrationRegistry;
  reader: UrlReaderService;
  /** Whether repositories may be read only with the user's credentials. */
  requireToken: boolean;
}) {
  const { discovery, integrations, reader, requireToken } = options;
  return createTemplateAction({
    id: 'promotions:add-pipeline',
    description:
      "Writes a pipeline document and the component's annotated catalog file to the workspace. The files keep their repository paths, so that the next step can open a pull request.",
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
                  .describe('Whether the stage requires approval'),
              }),
            )
            .min(1)
            .max(MAX_STAGES)
            .describe('The stages, in promotion order'),
        deployment: z =>
          z
            .enum(DEPLOYMENTS)
            .describe(
              'commit and pull-request write the version to a file; with reported, another tool deploys and reports it',
            ),
        description: z => z.string().optional(),
        approvers: z =>
          z
            .array(z.string())
            .optional()
            .describe(
              'Users and groups. Default: users who may promote to the stage',
            ),
        file: z =>
          z
            .string()
            .optional()
            .describe(
              'YAML file with the version, relative to the repository root. {stage} is replaced by the stage name. Default: deploy/{stage}/values.yaml',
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
              "URL of the repository with these files. Default: the component's repository",
            ),
        branch: z =>
          z
            .string()
            .optional()
            .describe('Branch of that repository. Default: main'),
        token: z =>
          z.string().optional().describe('Token for reading the repository'),
      },
      output: {
        pipeline: z => z.string().describe('Name of the pipeline'),
        repoUrl: z =>
          z
            .string()
            .describe(
              'Repository URL for the action that opens the pull request',
            ),
        branch: z => z.string().describe('Target branch of the pull request'),
        files: z => z.array(z.string()).describe('Paths of the written files'),
        grant: z =>
          z
            .string()
            .optional()
            .describe(
              'The entry, as YAML, that an administrator must add to promotions.grants. Absent if the pipeline writes nothing',
            ),
      },
    },
    async handler(ctx) {
      const {
        token,
        repository: otherRepository,
        branch,
        ...request
      } = ctx.input;
      if (requireToken && !token) {
        throw new InputError(
          "This Backstage instance requires user credentials to read repositories. Provide the user's token.",
        );
      }
      const entity = request.entity as Entity;
      /** @throws NotAllowedError if the path is outside the workspace */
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
        throw new NotFoundError(`File ${repository.file.url} not found.`);
      }

      const pipeline = pipelineName(entity);
      const name = await findUnusedName(repository, pipeline);
      const files = new Map([
        [
          declaration,
          annotate(declared, entity, {
            name: PIPELINE_REF_ANNOTATION,
            value: repository.reference(name),
          }),
        ],
        [
          repository.siblingPath(name),
          await pipelineDocument(request, {
            name: pipeline,
            repository: otherRepository
              ? { url: otherRepository, branch: branch ?? 'main' }
              : { url: own.toString(), branch: repository.file.branch },
            schema: `${await discovery.getExternalBaseUrl(
              'promotions',
            )}/schemas/pipeline.json`,
          }),
        ],
      ]);
      // Create missing files, so that promotions can set the version in them.
      const values = deploymentFiles(request);
      for (const path of otherRepository ? [] : values) {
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
      if (values.length > 0) {
        const url = otherRepository ?? own.toString();
        ctx.output(
          'grant',
          formatGrant(entity, { name: pipeline, url, paths: values }),
        );
      }
    },
  });
}

/** Entity names allow characters that pipeline names do not. */
function pipelineName({ metadata }: Entity): string {
  return metadata.name
    .toLocaleLowerCase('en-US')
    .replace(/[^a-z0-9]+/g, '-')
    .replace(/^-|-$/g, '');
}

/**
 * Finds an unused file name: another component's pipeline may be in the same
 * directory.
 */
async function findUnusedName(
  repository: ComponentRepository,
  pipeline: string,
): Promise<string> {
  for (const name of [
    DEFAULT_PIPELINE_FILE,
    `${pipeline}.${DEFAULT_PIPELINE_FILE}`,
  ]) {
    if ((await repository.read(repository.siblingPath(name))) === undefined) {
      return name;
    }
  }
  throw new ConflictError(
    `A pipeline document for ${pipeline} already exists next to the component's catalog file.`,
  );
}
