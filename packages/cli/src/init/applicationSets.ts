import { isRecord } from '@promotions/backstage-plugin-promotions-common/internal';
import { unique } from '../generate/lists';
import {
  Fields,
  joinPath,
  listAt,
  Manifest,
  Manifests,
  matchesPath,
  textAt,
  valueAt,
} from './Manifests';

type Parameters = Record<string, unknown>;

/** A parameter and its default, in a template that is encoded as JSON. */
const PLACEHOLDER =
  /\{\{-?\s*\.?([\w.[\] ]+?)\s*(?:\| *default \\"([^\\]*)\\"\s*)?-?\}\}/g;

/**
 * Returns the Applications that an ApplicationSet generates from lists and git
 * directories. Those of other generators keep their placeholders.
 *
 * @param generators - some of the ApplicationSet's generators
 */
export function generatedApplications(
  { value }: Manifest,
  generators: unknown[],
  manifests: Manifests,
): Fields[] {
  const template = JSON.stringify(valueAt(value, 'spec', 'template') ?? {});
  return generators
    .flatMap(generator => generate(generator, manifests))
    .map(parameters => {
      const application: Fields = JSON.parse(
        template.replace(PLACEHOLDER, (placeholder, name, fallback) => {
          const text =
            textAt(parameters, name) ?? textAt(parameters, ...name.split('.'));
          return text
            ? JSON.stringify(text).slice(1, -1)
            : (fallback ?? placeholder);
        }),
      );
      const metadata = {
        ...(application.metadata as Fields),
        namespace: textAt(value, 'metadata', 'namespace'),
      };
      return { ...application, metadata };
    });
}

/** Whether a generator yields its Applications only while a pull request is open. */
export function isPerPullRequest(generator: unknown): boolean {
  // In a merge, the other generators only add parameters to the first.
  const [base] = listAt(generator, 'merge', 'generators');
  return (
    valueAt(generator, 'pullRequest') !== undefined ||
    listAt(generator, 'matrix', 'generators').some(isPerPullRequest) ||
    (base !== undefined && isPerPullRequest(base))
  );
}

function generate(generator: unknown, manifests: Manifests): Parameters[] {
  const [first, second] = listAt(generator, 'matrix', 'generators');
  if (first && second) {
    const others = generate(second, manifests);
    return generate(first, manifests).flatMap(parameters =>
      others.map(other => ({ ...parameters, ...other })),
    );
  }
  const directories = listAt(generator, 'git', 'directories');
  if (directories.length > 0) {
    return matchingFolders(directories, manifests).map(pathParameters);
  }
  const elements = listAt(generator, 'list', 'elements').filter(isRecord);
  const values = valueAt(generator, 'clusters', 'values');
  return elements.length > 0 ? elements : [{ values }];
}

function matchingFolders(directories: unknown[], { files }: Manifests) {
  const folders = files.flatMap(file =>
    [...file.matchAll(/\//g)].map(({ index }) => file.slice(0, index)),
  );
  return unique(folders).filter(folder => {
    const matches = directories.filter(it =>
      matchesPath(joinPath(textAt(it, 'path') ?? ''), folder),
    );
    return matches[0] && matches.every(it => textAt(it, 'exclude') !== 'true');
  });
}

/** The parameters of both template syntaxes. */
function pathParameters(folder: string): Parameters {
  const segments = folder.split('/');
  return {
    path: folder,
    'path.path': folder,
    'path.basename': segments.at(-1),
    'path.basenameNormalized': segments.at(-1)?.replace(/[^\w.-]|_/g, '-'),
    ...Object.fromEntries(
      segments.flatMap((segment, index) => [
        [`path[${index}]`, segment],
        [`index .path.segments ${index}`, segment],
      ]),
    ),
  };
}
