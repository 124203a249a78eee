import {
  parseHttpUrl,
  parseRepositoryUrl,
} from '@promotions/backstage-plugin-promotions-backend/internal';
import {
  DocumentError,
  DocumentReach,
  DocumentRegistry,
} from '@promotions/backstage-plugin-promotions-common';
import {
  runToEnd,
  validateDocument,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { builtInKinds } from './builtInKinds';

/** Refuses only the addresses that no grant can allow. */
const reach: DocumentReach = {
  repository: url => errorOf(() => parseRepositoryUrl(url)),
  url: url => errorOf(() => parseHttpUrl(url)),
  secret: () => undefined,
};

function errorOf(parse: () => URL): string | undefined {
  try {
    parse();
    return undefined;
  } catch (error) {
    return (error as Error).message;
  }
}

let kinds: DocumentRegistry | undefined;

/**
 * Validates a file of pipelines, or a template, with the built-in steps and
 * sources. Grants, environments, forges and custom steps need a server.
 */
export function validateOffline(text: string): {
  errors: DocumentError[];
  warnings: DocumentError[];
} {
  kinds ??= builtInKinds();
  return runToEnd(
    validateDocument(text, kinds, { allowCustomKinds: true, reach }),
  );
}
