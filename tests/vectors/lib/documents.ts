import {
  Pipeline,
  pipelineDocumentSchema,
  Stage,
} from '@promotions/backstage-plugin-promotions-common';
import { normalizePipeline } from '@promotions/backstage-plugin-promotions-common/internal';

/** A fragment of a pipeline document in a case. */
export type DocumentPart = Record<string, unknown>;

/**
 * Parses a whole document or its `spec`, and applies the defaults.
 *
 * @throws Error if the document is invalid
 */
export function readPipeline(
  spec: DocumentPart,
  name: string = 'vectors',
): Pipeline {
  const document = pipelineDocumentSchema.safeParse(
    'spec' in spec
      ? spec
      : {
          apiVersion: 'promotions/v1alpha1',
          kind: 'Pipeline',
          metadata: { name },
          spec,
        },
  );
  if (!document.success) {
    throw new Error(
      document.error.issues
        .map(({ path, message }) => `${path.join('.')}: ${message}`)
        .join('; '),
    );
  }
  return normalizePipeline(document.data);
}

/** A valid expression that is never evaluated. */
const PLACEHOLDER = 'true';

/**
 * Like `readPipeline`, but allows invalid gate expressions, so that a case can
 * test how the engine reports them.
 *
 * @throws Error if the document is otherwise invalid
 */
export function readPipelineWithAnyExpression(given: DocumentPart): Pipeline {
  const originals: Array<{ stage: number; gate: number; expression: string }> =
    [];
  const stages = partsOf(partOf(given.spec ?? given).stages);
  const replaced = stages.map((stage, stageIndex) => {
    const gates = partsOf(stage.gates);
    return gates.length === 0
      ? stage
      : {
          ...stage,
          gates: gates.map((gate, gateIndex) => {
            const { expression } = gate;
            if (typeof expression !== 'string') {
              return gate;
            }
            originals.push({ stage: stageIndex, gate: gateIndex, expression });
            return { ...gate, expression: PLACEHOLDER };
          }),
        };
  });
  if (originals.length === 0) {
    return readPipeline(given);
  }
  const pipeline = readPipeline(
    'spec' in given
      ? { ...given, spec: { ...partOf(given.spec), stages: replaced } }
      : { ...given, stages: replaced },
  );
  for (const { stage, gate, expression } of originals) {
    const read = pipeline.stages[stage].gates[gate];
    if (read.kind === 'expression') {
      read.expression = expression;
    }
  }
  return pipeline;
}

export function partOf(given: unknown): DocumentPart {
  return typeof given === 'object' && given !== null
    ? (given as DocumentPart)
    : {};
}

function partsOf(given: unknown): DocumentPart[] {
  return Array.isArray(given) ? given.map(partOf) : [];
}

/**
 * Parses a stage that a case gives without its pipeline.
 *
 * @param origins - the origins that the case mentions. Defaults to `default` if
 * empty.
 */
export function readStage(stage: DocumentPart, origins: string[]): Stage {
  return readPipeline({
    origins: [...new Set(origins)].map(origin => ({ name: origin })),
    stages: [stage],
  }).stages[0];
}

/** The origins that a stage of a document mentions. */
export function requestedOrigins(stage: DocumentPart): string[] {
  const requests = Array.isArray(stage.freight) ? stage.freight : [];
  return requests.flatMap(request =>
    typeof request?.origin === 'string' ? [request.origin] : [],
  );
}
