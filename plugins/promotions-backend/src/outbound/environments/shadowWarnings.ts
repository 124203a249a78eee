import {
  Environment,
  matchesGlob,
  OwnedRepository,
} from '@promotions/backstage-plugin-promotions-common';
import { mayCoverRepository } from '../patterns';
import { coversPath, findReferencedResource } from './ownership';

/**
 * Warns if a configured environment shadows the names or resources of an
 * environment created through the API.
 */
export function shadowWarnings(
  environment: Environment,
  configured: readonly Environment[],
): string[] {
  const { name, formerNames = [] } = environment;
  return configured.flatMap(other => [
    ...([name, ...formerNames].includes(other.name)
      ? [
          `The name \`${other.name}\` refers to a configured environment. Rules that use it do not apply to this one.`,
        ]
      : []),
    ...(sharesResource(environment, other)
      ? [
          `Overlaps with \`${other.name}\`. Configured environments take precedence, so the shared resources belong to \`${other.name}\`.`,
        ]
      : []),
  ]);
}

function sharesResource(a: Environment, b: Environment): boolean {
  return (
    namesResourceOf(a, b) ||
    namesResourceOf(b, a) ||
    a.owns.repositories.some(one =>
      b.owns.repositories.some(other => sharesFiles(one, other)),
    )
  );
}

/** Treats the patterns of the first environment as literal names. */
function namesResourceOf({ owns }: Environment, other: Environment): boolean {
  const urls = owns.hosts.flatMap(({ host, paths = [''] }) =>
    paths.map(path => `https://${host}/${path}`),
  );
  const named = findReferencedResource(other, {
    targets: owns.targets,
    secrets: new Set(owns.secrets),
    addresses: new Set([...owns.topics, ...urls]),
    clusters: owns.clusters?.flatMap(({ cluster, namespaces = ['*'] }) =>
      namespaces.map(namespace => ({ cluster, namespace })),
    ),
    paths: new Set(),
    branches: new Set(),
  });
  return named !== undefined;
}

function sharesFiles(a: OwnedRepository, b: OwnedRepository): boolean {
  return (
    (mayCoverRepository(a.url, new URL(b.url)) ||
      mayCoverRepository(b.url, new URL(a.url))) &&
    overlap(a.branches, b.branches, matchesGlob) &&
    overlap(a.paths, b.paths, coversPath)
  );
}

/** Whether a name matches both lists. An absent list matches every name. */
function overlap(
  first: string[] | undefined,
  second: string[] | undefined,
  covers: (pattern: string, name: string) => boolean,
): boolean {
  if (!first || !second) {
    return true;
  }
  // Substitute one pattern for the other's wildcard to find partial overlaps. For
  // example, `release/*` and `*-prod` both match `release/*-prod`.
  const fill = (a: string, b: string) => a.replace(/\*+/, () => b);
  return first.some(a =>
    second.some(b =>
      [a, b, fill(a, b), fill(b, a)].some(
        name => covers(a, name) && covers(b, name),
      ),
    ),
  );
}
