import {
  isRecord,
  splitImage,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { Fields, Key, textAt, valueAt } from './Manifests';

/** A YAML value that contains the tag of an image. */
export interface ImageValue {
  key: Key;
  repository?: string;
  tag?: string;
  /** The text before the tag, if the value is a whole reference. */
  prefix?: string;
  /** The digest that selects the image, if it is pinned. */
  digest?: string;
  /** The key of the digest, unless it follows the tag. Equals `key` if there is no tag. */
  digestKey?: Key;
}

const REPOSITORY = /^[a-z0-9][\w.-]*(:\d+(?=\/))?(\/[\w.-]+)*$/i;
const TAG_KEY = /^(\w*image_?(tag|version))$/i;

/** Stands for an image that only the user knows. */
export const IMAGE_PLACEHOLDER = '<image>';

export const lastSegment = (path: string) => path.split('/').at(-1)!;

/** A tag that CI or a controller replaces, such as `__TAG__`, `IMAGE_TAG` or `${TAG}`. */
export function isPlaceholder(tag = ''): boolean {
  return /^__.+__$|^[A-Z][A-Z_-]+$|[${]|^(placeholder|(app|image)_(version|tag)|(replace|change)[_-]?me)$/.test(
    tag,
  );
}

/** Returns undefined if the text is not an image reference. */
export function parseReference(text = '') {
  const { repository, tag, digest } = splitImage(text);
  return REPOSITORY.test(repository) && /^[\w.-]*$/.test(tag ?? '')
    ? { repository, tag, digest }
    : undefined;
}

/** Reads the tag or the whole reference at a key of any name. */
export function scalarValue(document: unknown, key: Key): ImageValue[] {
  const value = valueAt(document, ...key);
  const text = `${value}`;
  const isReference = /^[^@]*[:/]/.test(text);
  const image = parseReference(isReference ? text : `image:${text || '_'}`);
  if (!image || !/^(string|number)$/.test(typeof value)) {
    return [];
  }
  return isReference
    ? [{ key, ...image, prefix: `${image.repository}:` }]
    : [{ key, tag: text && image.tag, digest: image.digest }];
}

/** Finds the values that look like versions, under keys of any name. */
export function versionScalars(document: unknown, key: Key = []): ImageValue[] {
  const value = valueAt(document, ...key);
  if (value && typeof value === 'object') {
    return Object.keys(value).flatMap(name =>
      versionScalars(document, [...key, Array.isArray(value) ? +name : name]),
    );
  }
  const isVersionKey = /(?<!api)(tag|version|image)$/i.test(`${key.at(-1)}`);
  return scalarValue(document, key).filter(
    ({ tag = '' }) => isVersionKey || /^v?\d+\.\d|^[0-9a-f]{7,40}$/.test(tag),
  );
}

/** Finds images in a manifest or in Helm values, by the usual key names. */
export function imageValues(value: unknown, key: Key = []): ImageValue[] {
  if (Array.isArray(value)) {
    return value.flatMap((item, index) => imageValues(item, [...key, index]));
  }
  if (isRecord(value)) {
    const split = imageWithTagKey(value, key);
    return [
      ...(split ? [split] : []),
      ...Object.entries(value).flatMap(([name, child]) =>
        split && typeof child === 'string'
          ? []
          : imageValues(child, [...key, name]),
      ),
    ];
  }
  // An Application overrides images as `name=repository:tag`.
  const isOverride = key.slice(-3, -1).join('.') === 'kustomize.images';
  const [, alias = '', text] = /^(.*=)?(.*)$/s.exec(`${value}`)!;
  const image = parseReference(text);
  // Keys such as `diskImage` also name machine images, which have no tag.
  const name = `${key.at(-1)}`;
  const isListed = name === 'name' && key.at(-3) === 'images';
  const isImageKey =
    name === 'image' || ((isListed || /image$/i.test(name)) && image?.tag);
  return image && (isOverride || isImageKey)
    ? [{ key, ...image, prefix: `${alias}${image.repository}:` }]
    : [];
}

/** Reads a map in which the tag has a key of its own. */
export function imageWithTagKey(map: Fields, key: Key): ImageValue | undefined {
  if (key.at(-2) === 'parameters') {
    return /(image\.tag|imageTag)$/i.test(textAt(map, 'name') ?? '')
      ? { key: [...key, 'value'], tag: textAt(map, 'value') }
      : undefined;
  }
  const isImage = /image/i.test(key.slice(-2).join());
  const name = [
    'repository',
    'repo',
    'imageRepository',
    'imageName',
    'image',
    ...(isImage ? ['newName', 'name'] : []),
  ]
    .map(field => textAt(map, field))
    .find(Boolean);
  const isUntagged = /^[^@]*\/[^:@]+$/.test(textAt(map, 'image') ?? '');
  const tagKey = Object.keys(map).find(
    field =>
      typeof map[field] === 'string' &&
      (TAG_KEY.test(field) ||
        (/^(tag|newTag)$/.test(field) && (isImage || name)) ||
        (field === 'version' && (isImage || isUntagged))),
  );
  const digestKey = ['digest', 'sha', 'imageDigest'].find(field =>
    textAt(map, field)?.startsWith('sha256:'),
  );
  const field = tagKey ?? (name && digestKey);
  if (!field) {
    return undefined;
  }
  const [tag, digest] = textAt(map, tagKey ?? '')?.split('@') ?? [];
  const registry = textAt(map, 'registry');
  // The registry or name is set elsewhere, or templates append each image's name.
  const isPartial =
    /replace[_-]?me$/i.test(name ?? '') ||
    (map.registry === '' && !name?.includes('/')) ||
    (key.at(-1) === 'global' && name === map.repository);
  return {
    key: [...key, field],
    repository:
      name && !isPartial
        ? parseReference(registry ? `${registry}/${name}` : name)?.repository
        : undefined,
    tag,
    digest: digestKey ? textAt(map, digestKey) : digest,
    digestKey: digestKey ? [...key, digestKey] : undefined,
  };
}

/** Merges maps as Helm merges values. Later ones take precedence. */
export function mergeValues(...layers: unknown[]): Fields {
  const merged: Fields = Object.create(null);
  for (const layer of layers.filter(isRecord)) {
    for (const [name, value] of Object.entries(layer)) {
      merged[name] = isRecord(value) ? mergeValues(merged[name], value) : value;
    }
  }
  return merged;
}
