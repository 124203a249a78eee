import { ANNOTATION_LOCATION, Entity } from '@backstage/catalog-model';
import { TEMPLATE_REF_PREFIX } from '@promotions/backstage-plugin-promotions-common';
import { repositoryKey } from '@promotions/backstage-plugin-promotions-common/internal';

/** The repository in the file URLs of GitLab, Azure DevOps, and the other forges. */
const REPOSITORY_PATTERNS = [
  /^(.+?)\/-\//,
  /^(.+?\/_git\/[^/?]+)/,
  /^(url:\w+:\/\/[^/]+(?:\/[^/]+){2,}?)\/(?:blob|tree|src|raw|browse)\//,
];

/** The file of a pipeline's reference, without the part that names the pipeline. */
export function fileOf(ref: string): string {
  return ref.split('#')[0];
}

export function isTemplateRef(ref: string): boolean {
  return ref.startsWith(TEMPLATE_REF_PREFIX);
}

/**
 * The file that declares the entity. The catalog overwrites this annotation
 * when it reads a location, so the author of an entity cannot forge it.
 */
export function catalogFileOf(entity: Partial<Entity>): string | undefined {
  return entity.metadata?.annotations?.[ANNOTATION_LOCATION];
}

/** The repository of a location, or its folder if the host is not a known forge. */
export function repositoryOf(location: string): string {
  const repository = REPOSITORY_PATTERNS.map(
    pattern => pattern.exec(location)?.[1],
  ).find(Boolean);
  const address = repository ?? location.replace(/\/[^/]*$/, '');
  return repositoryKey(address.replace(/^url:/, ''));
}

/**
 * Whether two versions of an entity are declared in the same repository. A name
 * alone proves nothing: anyone can register it while its entity is missing.
 */
export function hasSameHome(a: Partial<Entity>, b: Partial<Entity>): boolean {
  const [first, second] = [a, b].map(entity => {
    const location = catalogFileOf(entity);
    // Compare only `url:` locations. Only administrators can configure other
    // kinds, such as `file:`, and their paths vary between machines.
    return location?.startsWith('url:') ? repositoryOf(location) : undefined;
  });
  return first === second;
}
