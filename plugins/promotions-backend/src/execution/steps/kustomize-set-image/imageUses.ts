import {
  isRecord,
  splitImage,
} from '@promotions/backstage-plugin-promotions-common/internal';

export type Manifest = Record<string, unknown>;

/** An image reference that a kustomization's `images` can change. */
export interface ImageUse {
  /**
   * Its repository in the manifest, and then after each rename. The whole
   * reference if no entry can match it.
   */
  names: string[];
  /** Its tag and digest after the entries so far, as in `1.0.0@sha256:…`. */
  version?: string;
  /** Absent if it is only assumed to exist, or comes from a patch. */
  resource?: { kind: unknown; name: unknown };
  container?: unknown;
  /** The JSON pointer of the image, while no patch can have moved it. */
  pointer?: string;
}

/** Where Kustomize looks for images, unless `configurations` adds fields. */
const IMAGE_FIELD =
  /\/(?:(?:containers|initContainers)\/[^/]+\/image|volumes\/[^/]+\/image\/reference)$/;

/** Kustomize changes an image only if its tag and digest have these characters. */
const VERSION = /^(?::[\w.{}-]*)?(?:@[a-z][a-z\d]*:[\w.{}-]*)?$/i;

/** Returns the repository of an image whose tag may be `${TAG:=1.0}`. */
export function repositoryOf(image: string): string {
  return splitImage(image.replace(/([:@][^/$]*)\$[^/]*$/, '$1x')).repository;
}

export function recordsIn(list: unknown): Manifest[] {
  return Array.isArray(list) ? list.filter(isRecord) : [];
}

export function usesInManifest(manifest: Manifest): ImageUse[] {
  const { kind, metadata, items } = manifest;
  if (String(kind).endsWith('List') && Array.isArray(items)) {
    return recordsIn(items).flatMap(usesInManifest);
  }
  const name = isRecord(metadata) ? metadata.name : undefined;
  return usesIn(manifest, '').map(it => ({ ...it, resource: { kind, name } }));
}

function versionOf(tag: unknown, digest: unknown): string | undefined {
  return [tag, digest].filter(Boolean).join('@') || undefined;
}

function usesIn(node: unknown, pointer: string, parent?: Manifest): ImageUse[] {
  if (typeof node === 'string' && IMAGE_FIELD.test(pointer)) {
    const { tag, digest } = splitImage(node);
    const repository = repositoryOf(node);
    const name = VERSION.test(node.slice(repository.length))
      ? repository
      : node;
    const version = versionOf(tag, digest);
    return [{ names: [name], version, container: parent?.name, pointer }];
  }
  return typeof node === 'object' && node !== null
    ? Object.entries(node).flatMap(([key, child]) =>
        usesIn(child, `${pointer}/${key}`, node as Manifest),
      )
    : [];
}

/**
 * Adds the images of a strategic merge patch or a JSON patch. An image is
 * dropped only if the patch certainly replaces it.
 */
export function applyPatch(
  uses: ImageUse[],
  patch: unknown,
  target: unknown,
): ImageUse[] {
  const patched = isRecord(patch)
    ? usesInManifest(patch)
    : recordsIn(patch).flatMap(({ path, value }) => usesIn(value, `${path}`));
  return patched.reduce((all, { resource, container, pointer, ...image }) => {
    const { kind, name } = isRecord(target) ? target : (resource ?? {});
    const replaced = all.filter(
      it =>
        it.resource !== undefined &&
        it.resource.kind === kind &&
        (name === undefined || it.resource.name === name) &&
        (resource ? it.container === container : it.pointer === pointer),
    );
    const isCertain = replaced.length === 1 && !hasSelector(target);
    return isCertain
      ? all.map(it => (it === replaced[0] ? { ...it, ...image } : it))
      : [...all.map(it => ({ ...it, pointer: undefined })), image];
  }, uses);
}

function hasSelector(target: unknown): boolean {
  return (
    isRecord(target) && Object.keys(target).some(it => /Selector$/.test(it))
  );
}

/** A use after the `images` of a kustomization, and the entries that matched. */
export interface TracedUse extends ImageUse {
  entries: number[];
}

/**
 * Applies the entries in order, as Kustomize does.
 *
 * @param isComplete - if not, every entry is assumed to match some image
 */
export function applyEntries(
  uses: ImageUse[],
  entries: Manifest[],
  isComplete: boolean,
): TracedUse[] {
  const traced = uses.map((it): TracedUse => ({
    ...it,
    names: [...it.names],
    entries: [],
  }));
  for (const [index, { name, newName, newTag, digest }] of entries.entries()) {
    const matches = (use: ImageUse) => use.names.at(-1) === name;
    if (!isComplete && !traced.some(matches)) {
      traced.push({ names: [String(name)], entries: [] });
    }
    for (const use of traced.filter(matches)) {
      use.entries.push(index);
      use.names.push(String(newName || name));
      use.version = versionOf(newTag, digest) ?? use.version;
    }
  }
  return traced;
}
