import { InputError } from '@backstage/errors';
import {
  PipelineDocument,
  StageDocument,
  StepKind,
} from '@promotions/backstage-plugin-promotions-common';
import { parsePipelineDocumentInSlices } from '@promotions/backstage-plugin-promotions-common/internal';
import { setImmediate } from 'node:timers/promises';
import { Document, Scalar, visit } from 'yaml';
import { z } from 'zod';
import {
  deploymentFile,
  DeploymentRepository,
  PipelineRequest,
} from './request';

const DEFAULT_KEY = 'image.tag';

/** Single-line strings that are quoted for readability. */
const NEEDS_QUOTES = /^.*[^\w ./:@\n-].*$/;

/**
 * Accepts any step, because only the Promotions backend knows which are
 * installed.
 */
class AnyStep extends Map<string, StepKind> {
  get(): StepKind {
    return { schema: { config: z.unknown() } };
  }
}

/**
 * Generates and validates a pipeline document.
 *
 * @param name - the pipeline name
 * @param schema - URL of the JSON Schema, for editors
 * @throws InputError that lists all problems with the request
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
      if (typeof node.value === 'string' && NEEDS_QUOTES.test(node.value)) {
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
 * A stage with reported deployments needs a target. A stage without targets is
 * verified as soon as its steps succeed.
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

/** Escapes user input, so that it is not evaluated as an expression. */
function literal(text: string): string {
  return text.replaceAll('${{', () => '$${{');
}
