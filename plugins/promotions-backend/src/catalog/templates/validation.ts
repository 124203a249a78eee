import {
  DocumentError,
  DocumentRegistry,
  TemplateRollout,
} from '@promotions/backstage-plugin-promotions-common';
import { PipelineTemplate } from '@promotions/backstage-plugin-promotions-common/internal';
import { entities, errorsOf } from '../../engine/administration/schemas';

/**
 * Parses and validates a new version. Error messages include the line number.
 */
export function* validateTemplate(
  document: string,
  registry: DocumentRegistry,
): Generator<void, PipelineTemplate | DocumentError[]> {
  const read = yield* PipelineTemplate.read(document);
  const errors = Array.isArray(read) ? read : yield* read.check(registry);
  return errors.length === 0
    ? read
    : errors.map(error => ({
        ...error,
        message:
          error.line > 0
            ? `Line ${error.line}: ${error.message}`
            : error.message,
      }));
}

/** Validates a rollout against the template's versions. */
export function rolloutErrors(
  { version, next, assign }: TemplateRollout,
  versions: ReadonlyArray<{ version: number }>,
): DocumentError[] {
  const available = versions.map(each => each.version);
  const versionErrors = (path: string, requested: number | undefined) =>
    requested === undefined || available.includes(requested)
      ? []
      : [
          {
            path,
            line: 0,
            column: 0,
            message: `Version ${requested} not found. Available versions: ${
              available.join(', ') || 'none'
            }.`,
          },
        ];
  const filterErrors = (path: string, filter: unknown) => {
    const { error } = entities.safeParse(filter);
    return error ? errorsOf(path, error) : [];
  };
  return [
    ...versionErrors('version', version),
    ...versionErrors('next.version', next?.version),
    ...filterErrors('next.entities', next?.entities),
    ...filterErrors('assign', assign),
  ];
}
