import { isRecord } from '@promotions/backstage-plugin-promotions-common/engine';
import {
  kindOf,
  readTextFile,
  TerminalError,
} from '@promotions/backstage-plugin-promotions-node';
import { followLinks } from '@promotions/backstage-plugin-promotions-node/engine';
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
    const uses = await this.#attempt([], async () => {
      const [kustomization, directory] = await this.#open(file);
      // A component or a fragment gets its resources from another kustomization.
      const { kind, resources, bases } = kustomization;
      this.#isComplete =
        kind !== 'Component' && listOf(resources, bases).length > 0;
      return this.#inputs(kustomization, directory, []);
    });
    return { uses, isComplete: this.#isComplete };
  }

  /** Returns the images before the kustomization's own entries apply. */
  async #inputs(kustomization: Manifest, directory: string, given: ImageUse[]) {
    this.#isComplete &&=
      OPAQUE_KEYS.every(key => listOf(kustomization[key]).length === 0) &&
      recordsIn(kustomization.images).every(({ name }) => isPlainName(name));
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
    const { workDir } = this.context;
    return this.#attempt(given, async () => {
      if ((await kindOf(await followLinks(workDir, path))) !== 'folder') {
        return recordsIn(await this.#documents(path)).flatMap(usesInManifest);
      }
      const file = await findKustomization(workDir, path);
      const [kustomization, directory] = await this.#open(file);
      const uses = await this.#inputs(kustomization, directory, given);
      const entries = recordsIn(kustomization.images);
      return applyEntries(uses, entries, this.#isComplete);
    });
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

function patchesOf(kustomization: Manifest): Manifest[] {
  const { patchesStrategicMerge, patches, patchesJson6902 } = kustomization;
  return listOf(patchesStrategicMerge, patches, patchesJson6902).map(patch => {
    if (isRecord(patch)) {
      return patch;
    }
    return /[\n{]/.test(String(patch)) ? { patch } : { path: patch };
  });
}
