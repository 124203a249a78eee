import { isRecord } from '@promotions/backstage-plugin-promotions-common/internal';
import {
  kindOf,
  readTextFile,
  TerminalError,
} from '@promotions/backstage-plugin-promotions-node';
import { followLinks } from '@promotions/backstage-plugin-promotions-node/internal';
import { dirname, join, relative } from 'node:path';
import { readYamlDocuments } from '../yaml';
import { findKustomization } from './findKustomization';
import {
  applyEntries,
  applyPatch,
  ImageUse,
  Manifest,
  recordsIn,
  usesInManifest,
} from './imageUses';

/** The images that reach the `images` of a kustomization. */
export interface OverlayImages {
  uses: ImageUse[];
  /** Whether the local files prove that there are no others. */
  isComplete: boolean;
  /** The entries that Kustomize applies after the kustomization's `images`. */
  overrides: Manifest[];
}

/** Keys that can produce or change images in ways that only a build shows. */
const OPAQUE_KEYS = [
  'configurations',
  'generators',
  'helmChartInflationGenerator',
  'helmCharts',
  'replacements',
  'transformers',
  'vars',
];

/** Bounds the work, and ends a cycle of bases. */
const MAX_FILES = 500;

/** Follows an overlay's resources, components and patches, without Kustomize. */
export class OverlayReader {
  #isComplete = true;
  #files = 0;

  constructor(
    private readonly context: { workDir: string; signal: AbortSignal },
    private readonly mayRead: (path: string) => boolean,
  ) {}

  /** @param file - the kustomization, relative to the working directory */
  async read(file: string): Promise<OverlayImages> {
    let overrides: Manifest[] = [];
    const uses = await this.#attempt([], async () => {
      const [kustomization, directory] = await this.#open(file);
      // A component or a fragment gets its resources from another kustomization.
      const { kind, resources, bases } = kustomization;
      this.#isComplete =
        kind !== 'Component' && listOf(resources, bases).length > 0;
      overrides = await this.#overrides(kustomization, directory);
      return this.#inputs(kustomization, directory, []);
    });
    return { uses, overrides, isComplete: this.#isComplete };
  }

  /** Returns the entries of the deprecated `imageTags`, and of image transformers. */
  async #overrides({ imageTags, transformers }: Manifest, directory: string) {
    const entries = recordsIn(imageTags);
    for (const source of listOf(transformers).map(String)) {
      const documents = await this.#attempt([], () =>
        isInline(source)
          ? this.#parse(source)
          : this.#transformers(join(directory, source)),
      );
      for (const { kind, imageTag } of recordsIn(documents)) {
        if (kind === 'ImageTagTransformer' && isRecord(imageTag)) {
          entries.push(imageTag);
        }
      }
    }
    return entries;
  }

  /** Returns the documents of a file, or the resources of a kustomization. */
  async #transformers(path: string): Promise<unknown[]> {
    const opened = await this.#openFolder(path);
    if (!opened) {
      return this.#documents(path);
    }
    const [{ resources }, directory] = opened;
    const documents: unknown[] = [];
    for (const resource of listOf(resources)) {
      documents.push(
        ...(await this.#transformers(join(directory, String(resource)))),
      );
    }
    return documents;
  }

  /** Returns the images before the kustomization's own entries apply. */
  async #inputs(kustomization: Manifest, directory: string, given: ImageUse[]) {
    this.#isComplete &&=
      OPAQUE_KEYS.every(key => listOf(kustomization[key]).length === 0) &&
      recordsIn(listOf(kustomization.images, kustomization.imageTags)).every(
        ({ name }) => isPlainName(name),
      );
    const pathOf = (path: unknown) => join(directory, String(path));
    let uses = given;
    for (const path of listOf(kustomization.resources, kustomization.bases)) {
      uses = uses.concat(await this.#build(pathOf(path), []));
    }
    for (const path of listOf(kustomization.components)) {
      uses = await this.#build(pathOf(path), uses);
    }
    for (const { path, patch, target } of patchesOf(kustomization)) {
      const documents = await this.#attempt([], () =>
        path ? this.#documents(pathOf(path)) : this.#parse(String(patch)),
      );
      uses = documents.reduce<ImageUse[]>(
        (all, document) => applyPatch(all, document, target),
        uses,
      );
    }
    return uses;
  }

  /** Returns the images of a file, a base, or a component and its parent. */
  #build(path: string, given: ImageUse[]): Promise<ImageUse[]> {
    return this.#attempt(given, async () => {
      const opened = await this.#openFolder(path);
      if (!opened) {
        return recordsIn(await this.#documents(path)).flatMap(usesInManifest);
      }
      const [kustomization, directory] = opened;
      const uses = await this.#inputs(kustomization, directory, given);
      const entries = recordsIn(kustomization.images).concat(
        await this.#overrides(kustomization, directory),
      );
      return applyEntries(uses, entries, this.#isComplete);
    });
  }

  /** Opens the kustomization of a folder. Returns undefined for a file. */
  async #openFolder(path: string) {
    const { workDir } = this.context;
    return (await kindOf(await followLinks(workDir, path))) === 'folder'
      ? this.#open(await findKustomization(workDir, path))
      : undefined;
  }

  /** Returns a kustomization, and the real directory that its paths start at. */
  async #open(file: string): Promise<[Manifest, string]> {
    const { workDir } = this.context;
    const [document] = await this.#documents(file);
    const directory = await followLinks(workDir, dirname(file));
    return [isRecord(document) ? document : {}, relative(workDir, directory)];
  }

  async #documents(path: string): Promise<unknown[]> {
    const { workDir } = this.context;
    const real = relative(workDir, await followLinks(workDir, path));
    if (++this.#files > MAX_FILES || !this.mayRead(real)) {
      throw new TerminalError(`${path} is not examined.`);
    }
    return this.#parse((await readTextFile(workDir, path)).text);
  }

  #parse(text: string) {
    return readYamlDocuments(text, { signal: this.context.signal });
  }

  /** A remote, missing or invalid file leaves the images unknown. */
  async #attempt<T>(fallback: T, read: () => Promise<T>): Promise<T> {
    try {
      return await read();
    } catch {
      this.context.signal.throwIfAborted();
      this.#isComplete = false;
      return fallback;
    }
  }
}

/** Kustomize matches any other name as a pattern, or together with a tag. */
export function isPlainName(name: unknown): boolean {
  return /^(?:[\w.-]+(?::\d+)?\/)?[\w./-]+$/.test(String(name));
}

function listOf(...values: unknown[]): unknown[] {
  return values.flatMap(value => value ?? []);
}

/** Distinguishes YAML from the path of a file. */
function isInline(source: string): boolean {
  return /[\n{]/.test(source);
}

function patchesOf(kustomization: Manifest): Manifest[] {
  const { patchesStrategicMerge, patches, patchesJson6902 } = kustomization;
  return listOf(patchesStrategicMerge, patches, patchesJson6902).map(patch => {
    if (isRecord(patch)) {
      return patch;
    }
    return isInline(String(patch)) ? { patch } : { path: patch };
  });
}
