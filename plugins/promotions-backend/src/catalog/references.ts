import {
  ANNOTATION_LOCATION,
  Entity,
  getEntitySourceLocation,
  parseLocationRef,
} from '@backstage/catalog-model';
import { InputError } from '@backstage/errors';
import {
  DEFAULT_PIPELINE_FILE,
  PIPELINE_REF_ANNOTATION,
} from '@promotions/backstage-plugin-promotions-common';
import {
  dirname,
  isAbsolute,
  relative,
  resolve as resolvePath,
  sep,
} from 'node:path';
import { pathToFileURL } from 'node:url';

/** The location of a pipeline file. */
export interface DocumentReference {
  /** Identifies the file within its entity, for example `url:https://…`. */
  ref: string;
  /** Absent when the reference cannot be resolved; `error` says why. */
  url?: string;
  error?: string;
}

/**
 * Returns the URL to show to users, or undefined for a file on the backend's
 * disk.
 */
export function displayUrlOf({ url }: DocumentReference): string | undefined {
  return url?.startsWith('file:') ? undefined : url;
}

/**
 * Resolves the references in an entity's annotation as TechDocs does: `url:` is
 * absolute, and `dir:` is relative to the entity's location, which may be a
 * local file.
 */
export function documentReferences(
  entity: Entity,
  resolveUrl: (options: { url: string; base: string }) => string,
): DocumentReference[] {
  const annotation =
    entity.metadata.annotations?.[PIPELINE_REF_ANNOTATION] ?? '';
  const references = annotation
    .split(',')
    .map(text => text.trim())
    .filter(text => text !== '')
    .map(text => resolve(entity, text, resolveUrl));
  return references.filter(
    (reference, index) =>
      references.findIndex(other => other.ref === reference.ref) === index,
  );
}

function resolve(
  entity: Entity,
  text: string,
  resolveUrl: (options: { url: string; base: string }) => string,
): DocumentReference {
  try {
    const { type, target } = parseLocationRef(text);
    if (type === 'url') {
      return toReference(target);
    }
    if (type === 'dir') {
      return (
        resolveLocalFile(entity, toFile(target)) ??
        toReference(
          resolveUrl({ url: toFile(target), base: baseOf(entity, text) }),
        )
      );
    }
    throw new InputError(
      `Invalid reference ${text} in annotation ${PIPELINE_REF_ANNOTATION}. It must start with dir: or url:.`,
    );
  } catch (error) {
    return {
      ref: text.replace(/\/\/[^/@]*@/, '//***@'),
      error: error instanceof Error ? error.message : String(error),
    };
  }
}

function toReference(text: string): DocumentReference {
  if (!URL.canParse(text)) {
    throw new InputError(
      `Invalid URL ${text} in annotation ${PIPELINE_REF_ANNOTATION}. Use url:https://host/path.`,
    );
  }
  const parsed = new URL(text);
  if (parsed.protocol !== 'http:' && parsed.protocol !== 'https:') {
    throw new InputError(
      `The pipeline document URL must use http or https, not ${parsed.protocol}`,
    );
  }
  if (parsed.username || parsed.password) {
    throw new InputError(
      `The URL in annotation ${PIPELINE_REF_ANNOTATION} contains a username or password. Move the credentials to the integrations in the Backstage configuration.`,
    );
  }
  // The fragment is reserved for distinguishing the pipelines of one file.
  const url = text.split('#')[0];
  return { ref: `url:${url}`, url };
}

function toFile(target: string): string {
  return /\.ya?ml$/i.test(target)
    ? target
    : `${target.replace(/\/+$/, '')}/${DEFAULT_PIPELINE_FILE}`;
}

/**
 * Resolves a file relative to an entity that the catalog reads from disk, such
 * as the examples of a new app. Returns undefined for other entities. Uses the
 * location annotation, which the catalog sets, because the entity's author
 * controls the source location.
 */
function resolveLocalFile(
  entity: Entity,
  file: string,
): DocumentReference | undefined {
  const declared = parseLocationRef(
    entity.metadata.annotations?.[ANNOTATION_LOCATION] ?? 'none:none',
  );
  if (declared.type !== 'file') {
    return undefined;
  }
  const directory = dirname(declared.target);
  const path = resolvePath(directory, file);
  const relativePath = relative(directory, path);
  if (relativePath.startsWith('..') || isAbsolute(relativePath)) {
    throw new InputError(
      `Annotation ${PIPELINE_REF_ANNOTATION} points outside the entity's directory. Move the pipeline document into that directory or a subdirectory.`,
    );
  }
  // Use the relative path, because the directory can differ between machines.
  const ref = `dir:./${relativePath.split(sep).join('/')}`;
  return { ref, url: pathToFileURL(path).href };
}

/** @throws InputError if the entity's source location is not a URL */
function baseOf(entity: Entity, text: string): string {
  const { type, target } = getEntitySourceLocation(entity);
  if (type !== 'url') {
    throw new InputError(
      `Cannot resolve ${text} in annotation ${PIPELINE_REF_ANNOTATION}: the entity was not read from a URL or a file. Use url: with an absolute URL.`,
    );
  }
  return target;
}

export function hostOf(url: string): string {
  return URL.canParse(url) ? new URL(url).host : '';
}
