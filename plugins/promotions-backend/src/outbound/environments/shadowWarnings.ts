import { Environment } from '@promotions/backstage-plugin-promotions-common';
import { ownsPart, findReferencedResource } from './ownership';

/**
 * Warns if a configured environment shadows the names or resources of an
 * environment created through the API. Patterns are compared as literals, so
 * partial overlaps are not detected.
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

function sharesResource({ owns }: Environment, other: Environment): boolean {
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
  return (
    named !== undefined ||
    owns.repositories.some(({ url, branches = ['*'], paths = [undefined] }) =>
      branches.some(branch =>
        paths.some(path =>
          ownsPart(other, { url: new URL(url), branch, path }),
        ),
      ),
    )
  );
}
