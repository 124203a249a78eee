import { DocumentError, DocumentValidation, Pipeline } from '../../model';
import { Cursor } from '../Cursor';
import { DEFAULT_MAX_BYTES, parsePipelineDocumentInSlices } from '../parse';
import { DocumentRegistry, ParsePipelineOptions } from '../registry';
import { readYaml } from '../yaml/read';
import { Budget } from '../../lib/budget';
import { PipelineTemplate } from '../templates';
import { withCustomKinds } from './customKinds';
import { findWarnings } from './findWarnings';

export interface ValidateDocumentOptions extends ParsePipelineOptions {
  /** The entity to render a template for. */
  entity?: Record<string, unknown>;
  /**
   * Whether the backend may have more kinds than the registry. If so, an
   * unknown kind is a warning, unless it resembles a known one.
   */
  allowCustomKinds?: boolean;
}

/**
 * Validates a file of pipeline documents, or a template. Yields after every
 * short slice of work.
 */
export function* validateDocument(
  text: string,
  registry: DocumentRegistry,
  options: ValidateDocumentOptions = {},
): Generator<void, DocumentValidation> {
  const kinds = options.allowCustomKinds ? withCustomKinds(registry) : registry;
  const { errors = [] } = yield* parseForEntity(text, kinds, options);
  const warnings = yield* findWarnings(text, registry, options);
  const places = new Set(errors.map(({ line, path }) => `${line} ${path}`));
  return {
    errors,
    warnings: warnings.filter(
      ({ line, path }) => !places.has(`${line} ${path}`),
    ),
  };
}

/** Parses a file of pipeline documents, or renders a template for the entity. */
export function* parseForEntity(
  text: string,
  registry: DocumentRegistry,
  { entity, ...options }: ValidateDocumentOptions,
): Generator<
  void,
  Partial<{ errors: DocumentError[]; pipelines: Pipeline[] }>
> {
  const { documents } = yield* new Budget().run(
    readYaml(text, options.maxBytes ?? DEFAULT_MAX_BYTES),
    () => ({ documents: [], errors: [] }),
  );
  const isTemplate = documents.some(
    ({ value }) => new Cursor(value).get('kind').text === 'PipelineTemplate',
  );
  if (!isTemplate) {
    return yield* parsePipelineDocumentInSlices(text, registry, options);
  }
  const template = yield* PipelineTemplate.read(text);
  if (Array.isArray(template)) {
    return { errors: template };
  }
  const errors = yield* template.check(registry);
  if (errors.length > 0 || !entity) {
    return { errors };
  }
  const filled = yield* template.fillIn(entity, registry, options);
  return filled.errors ? filled : { pipelines: [filled.pipeline] };
}
