import { InputError } from '@backstage/errors';
import {
  PipelineDocument,
  StageDocument,
  StepKind,
} from '@promotions/backstage-plugin-promotions-common';
import { parsePipelineDocumentInSlices } from '@promotions/backstage-plugin-promotions-common/engine';
import { setImmediate } from 'node:timers/promises';
import { Document, Scalar, visit } from 'yaml';
import { z } from 'zod';
import {
  deploymentFile,
  DeploymentRepository,
  PipelineRequest,
} from './request';

const DEFAULT_KEY = 'image.tag';

/** One line that people, and the plugin, read more easily in quotes. */
const UNUSUAL = /^.*[^\w ./:@\n-].*$/;

/** Which steps there are is known to the backend of the promotions alone. */
class AnyStep extends Map<string, StepKind> {
  get(): StepKind {
    return { schema: { config: z.unknown() } };
  }
}

/**
 * The text of a pipeline document.
 *
 * @param name - of the pipeline
 * @param schema - address of the JSON Schema, for editors
 * @throws InputError with all that is wrong with what was asked for
 */
export async function pipelineDocument(
  request: PipelineRequest,
  {
    name,
    repository,
    schema,
  }: { name: string; repository: DeploymentRepository; schema: string },
): Promise<string> {
  const { description } = request;
  const value: PipelineDocument = {
    apiVersion: 'promotions/v1alpha1',
    kind: 'Pipeline',
    metadata: { name, ...(description && { description }) },
    spec: {
      stages: request.stages.map(stage => ({
        name: stage.name,
        ...gatesOf(request, stage),
        ...deploymentOf(request, stage.name, repository),
      })),
    },
  };
  const document = new Document(value);
  visit(document, {
    Scalar(_, node) {
      if (typeof node.value === 'string' && UNUSUAL.test(node.value)) {
        node.type = Scalar.QUOTE_SINGLE;
      }
    },
  });
  document.commentBefore = ` yaml-language-server: $schema=${schema}`;
  const text = document.toString({ lineWidth: 0 });
  const slices = parsePipelineDocumentInSlices(text, {
    steps: new AnyStep(),
    conditionSources: new Map(),
    freightSources: new Map(),
  });
  let slice = slices.next();
  while (!slice.done) {
    await setImmediate();
    slice = slices.next();
  }
  const { errors } = slice.value;
  if (errors) {
    throw new InputError(
      errors.map(({ path, message }) => `${path}: ${message}`).join(' '),
    );
  }
  return text;
}

function gatesOf(
  { approvers = [] }: PipelineRequest,
  { approval }: PipelineRequest['stages'][number],
): Pick<StageDocument, 'gates'> {
  return approval
    ? {
        gates: [
          {
            name: 'release',
            approval: approvers.length > 0 ? { from: approvers } : {},
          },
        ],
      }
    : {};
}

/**
 * A stage whose deployments are reported has a target to report about. One
 * without is verified as soon as its steps have succeeded.
 */
function deploymentOf(
  request: PipelineRequest,
  stage: string,
  { url, branch }: DeploymentRepository,
): Pick<StageDocument, 'targets' | 'promotion'> {
  const { deployment, key = DEFAULT_KEY } = request;
  if (deployment === 'reported') {
    return { targets: [{ name: stage }] };
  }
  return {
    promotion: {
      strategy: deployment,
      repository: literal(url),
      branch: literal(branch),
      message:
        '${{ stage.name }}: ${{ freight.version }} (${{ freight.alias }})',
      update: {
        path: literal(deploymentFile(request, stage)),
        set: { [key.trim()]: '${{ freight.version }}' },
        create: true,
      },
    },
  };
}

/** What a person has typed is no expression. */
function literal(text: string): string {
  return text.replaceAll('${{', () => '$${{');
}
