import {
  ANNOTATION_LOCATION,
  parseLocationRef,
} from '@backstage/catalog-model';
import { ScmIntegrationRegistry } from '@backstage/integration';
import parseGitUrl from 'git-url-parse';

/**
 * The file that declares an entity.
 *
 * @public
 */
export interface EntityFile {
  /** The URL from which the catalog reads the file. */
  url: string;
  /** The clone URL. */
  repository: URL;
  branch: string;
  /** Path from the repository root. */
  path: string;
}

/**
 * Returns the file that declares an entity, if it is in a repository.
 *
 * Uses the location annotation that the catalog sets, because the entity's
 * author controls the source location annotation. Only hosts with an
 * integration are supported, since their URL layout is known.
 *
 * @public
 */
export function entityFile(
  entity: Record<string, unknown>,
  integrations: ScmIntegrationRegistry,
): EntityFile | undefined {
  const { annotations } = (entity.metadata ?? {}) as {
    annotations?: Record<string, string>;
  };
  try {
    const location = parseLocationRef(annotations?.[ANNOTATION_LOCATION] ?? '');
    if (location.type !== 'url' || !integrations.byUrl(location.target)) {
      return undefined;
    }
    const parsed = parseGitUrl(location.target);
    const repository = new URL(parsed.toString('https'));
    const { protocol, host } = new URL(location.target);
    return repository.host === host &&
      repository.protocol === protocol &&
      parsed.name
      ? {
          url: location.target,
          repository,
          branch: parsed.ref,
          path: parsed.filepath,
        }
      : undefined;
  } catch {
    return undefined;
  }
}

/**
 * Returns the repository that declares an entity. Its pipelines can access it
 * without a grant.
 *
 * @public
 */
export function ownRepository(
  entity: Record<string, unknown>,
  integrations: ScmIntegrationRegistry,
): URL | undefined {
  return entityFile(entity, integrations)?.repository;
}
