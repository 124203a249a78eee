import { freightVersion, declaredOrigin, OriginKey } from '../versions';
import { Artifact, Freight } from '../model';
import { formatList } from '../lib/sentences';
import { UnreadableValue } from './values';

/**
 * Builds the `freight` variable of expressions. It has the alias, id, origin,
 * version, createdAt, createdBy, metadata and labels of the first freight, and
 * the artifacts of all freight by kind and name:
 * - `images.<name>`: `repository`, `tag`, `digest`
 * - `charts.<name>`: `repository`, `version`
 * - `commits.<name>`: `id`, `repository`, `branch`, `tag`, `subject`, `author`
 * - `generic.<name>`: `version`, `url`
 *
 * Each artifact also has `createdAt`. Unknown fields are absent; test them with
 * `has(…)`. If artifacts share a name, the first freight wins, and within one
 * freight the earlier artifact. If only other freight has the name, with
 * different values, reading it is an error. `version` is the display version of
 * the first artifact.
 *
 * @param freights - the promoted freight, followed by the stage's freight from
 * other origins; at least one
 */
export function freightContext(
  freights: readonly Freight[],
): Record<string, unknown> {
  const [promoted] = freights;
  return {
    id: promoted.id,
    alias: promoted.alias,
    origin: declaredOrigin(promoted),
    version: freightVersion(promoted),
    createdAt: promoted.createdAt,
    createdBy: promoted.createdBy,
    metadata: promoted.metadata,
    labels: promoted.labels,
    ...artifactsContext(freights),
  };
}

/** Builds the artifact fields of the `freight` variable. */
export function artifactsContext(
  freights: ReadonlyArray<Pick<Freight, 'origin' | 'artifacts'>>,
): Record<string, unknown> {
  return {
    images: byName(freights, 'image'),
    charts: byName(freights, 'chart'),
    commits: byName(freights, 'commit'),
    generic: byName(freights, 'generic'),
  };
}

/**
 * Builds `freight.origins`: a `freight` variable for each origin. An origin and
 * its alternatives have the same value.
 */
export function originsContext(
  freights: readonly Freight[],
  requests: readonly OriginKey[] = [],
): Record<string, unknown> {
  return Object.fromEntries(
    freights.flatMap(freight => {
      const value = freightContext([freight]);
      return [
        freight.origin,
        ...requests.flatMap(({ origin, via }) =>
          origin === freight.origin ? (via ?? []) : [],
        ),
      ].map(name => [name, value]);
    }),
  );
}

/** The field of `freight` for each artifact kind. */
const GROUPS = {
  image: 'images',
  chart: 'charts',
  commit: 'commits',
  generic: 'generic',
} as const satisfies Record<Artifact['kind'], string>;

function byName(
  [promoted, ...otherFreight]: ReadonlyArray<
    Pick<Freight, 'origin' | 'artifacts'>
  >,
  kind: Artifact['kind'],
): Record<string, unknown> {
  const others = new Map<string, Map<string, unknown>>();
  for (const freight of otherFreight) {
    for (const [name, artifact] of artifactEntries(freight, kind)) {
      const origins = others.get(name) ?? new Map<string, unknown>();
      others.set(name, origins.set(freight.origin, artifact));
    }
  }
  return Object.fromEntries([
    ...[...others].map(([name, origins]) => [
      name,
      unambiguous(origins, `${GROUPS[kind]}${accessor(name)}`),
    ]),
    ...artifactEntries(promoted, kind),
  ]);
}

/**
 * Reversed so that the first artifact with a name wins in `Object.fromEntries`.
 */
function artifactEntries(
  { artifacts }: Pick<Freight, 'artifacts'>,
  kind: Artifact['kind'],
): Array<[string, unknown]> {
  return artifacts
    .filter(artifact => artifact.kind === kind)
    .map((artifact): [string, unknown] => [artifact.name, fields(artifact)])
    .reverse();
}

/**
 * An artifact name shared by several origins resolves only if the values are
 * equal.
 */
function unambiguous(
  byOrigin: ReadonlyMap<string, unknown>,
  path: string,
): unknown {
  const [first, ...rest] = byOrigin.values();
  const text = JSON.stringify(first);
  if (rest.every(other => JSON.stringify(other) === text)) {
    return first;
  }
  const origins = [...byOrigin.keys()];
  return new UnreadableValue(
    `\`${path}\` differs between origins ${formatList(
      origins,
    )}. Specify the origin, as in \`freight.origins${accessor(
      origins[0],
    )}.${path}\`.`,
  );
}

/** Formats a CEL field access. */
function accessor(name: string): string {
  return /^[a-z_]\w*$/i.test(name) ? `.${name}` : `['${name}']`;
}

function fields(artifact: Artifact): Record<string, unknown> {
  if (artifact.kind === 'commit') {
    const { kind: _kind, commit, ...rest } = artifact;
    return { id: commit, ...rest };
  }
  const { kind: _kind, ...rest } = artifact;
  return rest;
}
