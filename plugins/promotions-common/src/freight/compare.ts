import { Artifact, Freight } from '../model';
import { compareText, toInstant, toMillis } from '../time/instant';
import { readVersion, Version } from './version';

/**
 * The fields that determine the order of freight.
 *
 * @public
 */
export type OrderedFreight = Pick<Freight, 'id' | 'createdAt'> &
  Partial<Pick<Freight, 'artifacts' | 'madeAt'>>;

/**
 * Comparator that sorts freight newest first: by build time, then by version,
 * then by creation time, then by descending id.
 *
 * @public
 */
export function compareFreight(a: OrderedFreight, b: OrderedFreight): number {
  return (
    compareText(freightOrder(b), freightOrder(a)) || compareText(b.id, a.id)
  );
}

const orders = new WeakMap<OrderedFreight, string>();

/**
 * Returns an ASCII sort key that is greater for newer freight. Its parts are
 * separated by spaces, which sort before all other characters.
 *
 * @public
 */
export function freightOrder(freight: OrderedFreight): string {
  let order = orders.get(freight);
  if (order === undefined) {
    const { artifacts = [], createdAt } = freight;
    order = `${freightMadeAt(freight)} ${versionsOf(artifacts)?.key ?? ''} ${
      normalizeTimestamp(createdAt) ?? createdAt
    }`;
    orders.set(freight, order);
  }
  return order;
}

/**
 * Sets `madeAt` on new freight so that it sorts correctly. If no artifact has a
 * build time, versions decide: the freight sorts before any higher version of
 * the same artifacts that has no build time either. Freight created from a
 * deployment event is ordered by its creation time.
 *
 * @param others - the existing freight of the pipeline
 *
 * @public
 */
export function withMadeAt<T extends Freight>(
  freight: T,
  others: readonly Freight[],
): T {
  const versions = orderingVersions(freight);
  if (!versions) {
    return freight;
  }
  let next: { key: string; madeAt: string } | undefined;
  for (const other of others) {
    const otherVersions =
      other.origin === freight.origin ? orderingVersions(other) : undefined;
    if (
      otherVersions?.line === versions.line &&
      otherVersions.key > versions.key &&
      (!next || otherVersions.key < next.key)
    ) {
      next = { key: otherVersions.key, madeAt: freightMadeAt(other) };
    }
  }
  return next && next.madeAt < freightMadeAt(freight)
    ? { ...freight, madeAt: next.madeAt }
    : freight;
}

/** Cached, because each new freight is compared with all existing freight. */
const orderingVersionsCache = new WeakMap<Freight, Versions | undefined>();

/**
 * Returns undefined if the freight is ordered by time rather than by version.
 */
function orderingVersions(freight: Freight): Versions | undefined {
  if (!orderingVersionsCache.has(freight)) {
    const { artifacts, createdBy } = freight;
    orderingVersionsCache.set(
      freight,
      createdBy.startsWith('sender:') || latestTime(artifacts)
        ? undefined
        : versionsOf(artifacts),
    );
  }
  return orderingVersionsCache.get(freight);
}

/**
 * Returns the build time of the newest artifact, capped at the creation time of
 * the freight in case the builder's clock is wrong.
 *
 * @returns ISO 8601 UTC, with milliseconds
 *
 * @public
 */
export function freightMadeAt(freight: OrderedFreight): string {
  const createdAt = normalizeTimestamp(freight.createdAt) ?? freight.createdAt;
  const buildTime = freight.madeAt ?? latestTime(freight.artifacts ?? []);
  return buildTime !== undefined && buildTime < createdAt
    ? buildTime
    : createdAt;
}

/** Reproducible builds date images to 1970 or 1980; such times are ignored. */
const MIN_BUILD_YEAR = '1981';

/**
 * Returns the latest build time of the artifacts, if any has one.
 *
 * @public
 */
export function latestTime(artifacts: readonly Artifact[]): string | undefined {
  let latest: string | undefined;
  for (const { createdAt } of artifacts) {
    const at =
      createdAt === undefined ? undefined : normalizeTimestamp(createdAt);
    if (at !== undefined && at > (latest ?? MIN_BUILD_YEAR)) {
      latest = at;
    }
  }
  return latest;
}

/**
 * Length of `2026-09-01T12:00:00.000Z`. Timestamps in this format sort as text.
 */
const TIMESTAMP_LENGTH = 24;

/** Normalizes a timestamp, or returns undefined if it is invalid. */
function normalizeTimestamp(instant: string): string | undefined {
  if (instant.length === TIMESTAMP_LENGTH && instant.endsWith('Z')) {
    return instant;
  }
  const ms = toMillis(instant);
  const text = Number.isNaN(ms) ? '' : toInstant(ms);
  return text.length === TIMESTAMP_LENGTH ? text : undefined;
}

/** The combined version of several artifacts. */
type Versions = Pick<Version, 'key' | 'line'>;

/**
 * Combines the versions of the artifacts, sorted by name. Hashes are ignored.
 */
function versionsOf(artifacts: readonly Artifact[]): Versions | undefined {
  const found = artifacts
    .flatMap(artifact => {
      const version = readVersion(declaredVersion(artifact) ?? '');
      const name = `${artifact.kind}/${artifact.name}`;
      return version ? [{ name, version }] : [];
    })
    .sort((a, b) => compareText(a.name, b.name));
  return found.length === 0
    ? undefined
    : {
        key: found.map(({ version }) => version.key).join(' '),
        line: JSON.stringify(
          found.map(({ name, version }) => [name, version.line]),
        ),
      };
}

/** Excludes hashes and digests, which can consist of digits only. */
function declaredVersion(artifact: Artifact): string | undefined {
  return artifact.kind === 'image' || artifact.kind === 'commit'
    ? artifact.tag
    : artifact.version;
}
