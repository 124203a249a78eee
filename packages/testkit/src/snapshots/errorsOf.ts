import {
  parsePipelineDocument,
  DocumentRegistry,
  ParsePipelineOptions,
} from '@promotions/backstage-plugin-promotions-common';
import { registry } from './documents';

/** Returns each error as `path line:column message`. */
export function errorsOf(
  text: string,
  options?: ParsePipelineOptions & { registry?: DocumentRegistry },
): string[] {
  const { errors = [] } = parsePipelineDocument(
    text,
    options?.registry ?? registry,
    options,
  );
  return errors.map(
    ({ path, line, column, message }) => `${path} ${line}:${column} ${message}`,
  );
}
