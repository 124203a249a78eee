import {
  fullImageName,
  isRecord,
  splitImage,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { HistoryReader } from '@promotions/backstage-plugin-promotions-node/internal';
import { posix } from 'node:path';
import { parseAllDocuments } from 'yaml';

const MAX_PATHS = 200;

const KUSTOMIZATIONS = ['kustomization.yaml', 'kustomization.yml'];

type Document = Record<string, unknown>;

/** Returns the kustomizations of some directories, and all paths that they include. */
export async function readKustomizations(
  git: HistoryReader,
  commit: string,
  directories: string[],
) {
  const paths: string[] = [];
  const kustomizations: Document[] = [];
  let next = directories.map(it => posix.join(it, '.'));
  while (next.length > 0) {
    const added = [...new Set(next)]
      .filter(it => !it.startsWith('..') && !paths.includes(it))
      .slice(0, MAX_PATHS - paths.length);
    paths.push(...added);
    const names = added
      .filter(it => !isManifest(it))
      .flatMap(it => KUSTOMIZATIONS.map(name => posix.join(it, name)));
    const files = await readDocuments(git, commit, names);
    kustomizations.push(...files.map(it => it.document));
    next = files.flatMap(it => listIncluded(it.path, it.document));
  }
  return { paths, kustomizations };
}

/**
 * Names the workloads that use none of the images. If no workload uses one, the
 * image is set in another way, such as by a patch, and nothing can be said.
 */
export async function listOtherWorkloads(
  git: HistoryReader,
  commit: string,
  directories: string[],
  images: string[],
): Promise<string[]> {
  const { paths, kustomizations } = await readKustomizations(
    git,
    commit,
    directories,
  );
  const files = await readDocuments(git, commit, paths.filter(isManifest));
  const nameOf = (image: unknown) =>
    fullImageName(splitImage(String(image)).repository);
  const released = images.map(nameOf);
  const placeholders = kustomizations
    .flatMap(it => it.images)
    .filter(isRecord)
    .filter(it => released.includes(nameOf(it.newName)))
    .map(it => nameOf(it.name));
  // A variable can stand for any image.
  const mayBeReleased = (name: string) =>
    [...released, ...placeholders].includes(name) || name.includes('$');
  const workloads = files
    .map(it => it.document)
    .filter(it => listImages(it).length > 0);
  const others = workloads.filter(
    it => !listImages(it).map(nameOf).some(mayBeReleased),
  );
  return others.length < workloads.length
    ? others.map(({ kind, metadata }) =>
        [kind, isRecord(metadata) && metadata.name].join(' '),
      )
    : [];
}

function isManifest(path: string): boolean {
  return /\.(?:ya?ml|json)$/.test(path);
}

async function readDocuments(
  git: HistoryReader,
  commit: string,
  paths: string[],
) {
  const [files = []] = paths.length > 0 ? await git.read([commit], paths) : [];
  return [...files].flatMap(([path, { text }]) =>
    parseDocuments(text).map(document => ({ path, document })),
  );
}

/** Omits remote resources, which are not in this repository. */
function listIncluded(path: string, kustomization: Document): string[] {
  const { resources, bases, components } = kustomization;
  return [resources, bases, components]
    .flat()
    .filter((it): it is string => typeof it === 'string' && !it.includes(':'))
    .map(it => posix.join(posix.dirname(path), it, '.'));
}

function listImages(value: unknown): string[] {
  if (typeof value !== 'object' || value === null) {
    return [];
  }
  return Object.entries(value).flatMap(([key, it]) =>
    key === 'image' && typeof it === 'string' ? it : listImages(it),
  );
}

/** A file that does not parse has no documents. The deployment tool reports that. */
function parseDocuments(text: string): Document[] {
  try {
    // JSON has no cycles, which YAML's aliases allow.
    return [...parseAllDocuments(text)]
      .map((it): unknown => JSON.parse(JSON.stringify(it.toJS())))
      .filter(isRecord);
  } catch {
    return [];
  }
}
