import { posix } from 'node:path';
import { keyPath } from '../generate/keyPath';
import { nonEmpty, unique } from '../generate/lists';
import { ImageValue, imageValues } from './imageValues';
import {
  joinPath,
  listAt,
  Manifest,
  Manifests,
  nameIn,
  textAt,
  valueAt,
} from './Manifests';
import { VersionField } from './VersionField';

const INCLUDES = [
  'bases',
  'resources',
  'components',
  'patchesStrategicMerge',
  'patches',
];

/** Fields that add documents, or other places for images. */
const OPEN_FIELDS = [
  'helmCharts',
  'generators',
  'configurations',
  'patchesJson6902',
];

type Container = ImageValue & { manifest: Manifest };

/** A kustomization with its resolved bases, documents and images. */
export interface Overlay {
  folder: string;
  kustomization: Manifest;
  /** The documents of its resources and patches, including those of bases. */
  manifests: Manifest[];
  /** Its bases and components, at any depth. */
  bases: string[];
  /** The files of `manifests`, and the kustomizations. */
  files: string[];
  /** The values files of its `helmCharts`, including those of bases. */
  valueFiles: string[];
  /** The images that it renders. */
  images: Container[];
  /** The images of its containers, including those of bases. */
  containers: Container[];
  /** Whether it can render documents that `manifests` lacks. */
  isOpen: boolean;
  fields: VersionField[];
}

export const overlayAt = (folder: string, overlays: Overlay[]) =>
  overlays.find(it => it.folder === folder);

export function findOverlays(manifests: Manifests): Overlay[] {
  const overlays = new Map<string, Overlay | undefined>();

  function resolve(folder: string): Overlay | undefined {
    const kustomization = manifests.kustomization(folder);
    if (kustomization && !overlays.has(folder)) {
      // Ends a cycle of bases.
      overlays.set(folder, undefined);
      const paths = INCLUDES.flatMap(key => listAt(kustomization.value, key))
        .flatMap(entry => textAt(entry) ?? textAt(entry, 'path') ?? [])
        .map(path => joinPath(folder, path));
      const bases = paths.flatMap(path => resolve(path) ?? []);
      const own = paths.flatMap(path => manifests.inFile(path));
      const { value } = kustomization;
      const isOpen =
        value.kind === 'Component' ||
        OPEN_FIELDS.some(key => value[key]) ||
        bases.some(base => base.isOpen) ||
        paths.some(
          path => !overlays.has(path) && manifests.inFile(path).length === 0,
        );
      overlays.set(folder, describe(folder, kustomization, own, bases, isOpen));
    }
    return overlays.get(folder);
  }

  const folders = new Set(manifests.files.map(file => posix.dirname(file)));
  return [...folders].flatMap(folder => resolve(folder) ?? []);
}

function describe(
  folder: string,
  kustomization: Manifest,
  own: Manifest[],
  bases: Overlay[],
  isOpen: boolean,
): Overlay {
  // Kustomize changes only the images of containers.
  const containers = own.flatMap(manifest =>
    imageValues(manifest.value)
      .filter(({ key }) => /containers$/i.test(`${key.at(-3)}`))
      .map(image => ({ ...image, manifest })),
  );
  const entries = listAt(kustomization.value, 'images');
  const idOf = ({ manifest: { value }, key }: Container) =>
    `${value.kind} ${nameIn(value)} ${keyPath(key, value)}`;
  // A patch replaces the image of the container with its name.
  const inputs = [...bases.flatMap(base => base.images), ...containers].filter(
    image =>
      (containers.findLast(it => idOf(it) === idOf(image)) ?? image) === image,
  );
  const entryFor = (name?: string) =>
    entries.findLast(item => textAt(item, 'name') === name);
  const apply = (entry: unknown, input: Partial<ImageValue> = {}) => {
    const [tag, digest] = textAt(entry, 'newTag')?.split('@') ?? [];
    return {
      repository: textAt(entry, 'newName') ?? input.repository,
      tag: tag ?? input.tag,
      digest: textAt(entry, 'digest') ?? (tag ? digest : input.digest),
    };
  };
  const images = inputs.map(it => ({
    ...it,
    ...apply(entryFor(it.repository), it),
  }));
  const names = new Set([
    ...inputs.map(({ repository }) => repository),
    // An entry that matches no container has no effect.
    ...(isOpen ? entries.map(entry => textAt(entry, 'name')) : []),
  ]);
  const fields = [...names].flatMap((name): VersionField[] => {
    const entry = entryFor(name);
    const patches = containers.filter(({ repository }) => repository === name);
    // If a patch sets the version, write to that patch. Adding an `images` entry would
    // leave two versions in git.
    const [patch] = patches;
    const used = inputs.filter(({ repository }) => repository === name);
    const hasVersion = patch?.tag ?? (used.length === 1 && patch?.digest);
    if (
      !entry &&
      patches.length === 1 &&
      hasVersion &&
      posix.dirname(patch.manifest.file) === folder
    ) {
      return [{ ...patch, path: folder, file: patch.manifest.file }];
    }
    const input = used.findLast(it => it.digest) ?? used.at(-1);
    return [
      {
        path: folder,
        file: kustomization.file,
        key: [],
        overlayImage: name,
        ...apply(entry, input ?? { repository: name }),
        tags: nonEmpty(unique(used.flatMap(it => apply(entry, it).tag ?? []))),
        isInherited: !valueAt(entry, 'newTag') && !valueAt(entry, 'digest'),
      },
    ];
  });
  const valueFiles = listAt(kustomization.value, 'helmCharts').map(it =>
    joinPath(folder, textAt(it, 'valuesFile') ?? ''),
  );
  return {
    folder,
    kustomization,
    manifests: [...bases.flatMap(base => base.manifests), ...own],
    bases: bases.flatMap(base => [base.folder, ...base.bases]),
    files: [
      ...bases.flatMap(base => base.files),
      ...[...own, kustomization].map(({ file }) => file),
    ],
    valueFiles: [...bases.flatMap(base => base.valueFiles), ...valueFiles],
    images,
    containers: [...bases.flatMap(base => base.containers), ...containers],
    isOpen,
    fields,
  };
}
