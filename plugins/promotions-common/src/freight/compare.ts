import { Artifact, Freight } from '../model';
import { compareText, toInstant, toMillis } from '../time/instant';
import { readVersion, Version } from './version';

/** What the order of freight follows from. @public */
export type OrderedFreight = Pick<Freight, 'id' | 'createdAt'> &
  Partial<Pick<Freight, 'artifacts' | 'madeAt'>>;

/**
 * Orders freight newest first: by when it was made, then by its versions, then
 * by when it came, then by the greater id. For `Array.sort`.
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
 * The place of freight among others, as a text of ASCII characters: newer
 * freight has the greater one. What is in it separates by blanks, which sort
 * before anything else.
 *
 * @public
 */
export function freightOrder(freight: OrderedFreight): string {
  let order = orders.get(freight);
  if (order === undefined) {
    const { artifacts = [], createdAt } = freight;
    order = `${freightMadeAt(freight)} ${versionsOf(artifacts)?.key ?? ''} ${
      written(createdAt) ?? createdAt
    }`;
    orders.set(freight, order);
  }
  return order;
}

/**
 * Freight that is new, with its place among what there is. Where no artifact
 * says when it was made, versions decide: it was not made after a higher
 * version of the same names that says nothing either. What was deployed
 * already, and became known by that, counts from then.
 *
 * @param others - of the pipeline
 * @public
 */
export function placeFreight<T extends Freight>(
  freight: T,
  others: readonly Freight[],
): T {
  const versions = decidingVersions(freight);
  if (!versions) {
    return freight;
  }
  let next: { key: string; madeAt: string } | undefined;
  for (const other of others) {
    const known =
      other.origin === freight.origin ? decidingVersions(other) : undefined;
    if (
      known?.line === versions.line &&
      known.key > versions.key &&
      (!next || known.key < next.key)
    ) {
      next = { key: known.key, madeAt: freightMadeAt(other) };
    }
  }
  return next && next.madeAt < freightMadeAt(freight)
    ? { ...freight, madeAt: next.madeAt }
    : freight;
}

/** New freight is compared with all that there is, time and again. */
const deciding = new WeakMap<Freight, Versions | undefined>();

/** Undefined where it is a time that says how new the freight is. */
function decidingVersions(freight: Freight): Versions | undefined {
  if (!deciding.has(freight)) {
    const { artifacts, createdBy } = freight;
    deciding.set(
      freight,
      createdBy.startsWith('sender:') || latestTime(artifacts)
        ? undefined
        : versionsOf(artifacts),
    );
  }
  return deciding.get(freight);
}

/**
 * When the newest artifact was made, as far as they say. Nothing was made after
 * it came, whatever the clock of a builder says.
 *
 * @returns ISO 8601 UTC, with milliseconds
 * @public
 */
export function freightMadeAt(freight: OrderedFreight): string {
  const cameAt = written(freight.createdAt) ?? freight.createdAt;
  const said = freight.madeAt ?? latestTime(freight.artifacts ?? []);
  return said !== undefined && said < cameAt ? said : cameAt;
}

/** Reproducible builds date images back to 1970 or 1980, which says nothing. */
const SAYS_NOTHING = '1981';

/** When the newest of them was made, where any says so. @public */
export function latestTime(artifacts: readonly Artifact[]): string | undefined {
  let latest: string | undefined;
  for (const { createdAt } of artifacts) {
    const at = createdAt === undefined ? undefined : written(createdAt);
    if (at !== undefined && at > (latest ?? SAYS_NOTHING)) {
      latest = at;
    }
  }
  return latest;
}

/** The length of `2026-09-01T12:00:00.000Z`: all of it sort as text. */
const LENGTH = 24;

/** An instant in the one format; undefined where it is none. */
function written(instant: string): string | undefined {
  if (instant.length === LENGTH && instant.endsWith('Z')) {
    return instant;
  }
  const ms = toMillis(instant);
  const text = Number.isNaN(ms) ? '' : toInstant(ms);
  return text.length === LENGTH ? text : undefined;
}

/** Of several artifacts, together. */
type Versions = Pick<Version, 'key' | 'line'>;

/**
 * What versions freight has, artifact by artifact in the order of their names.
 * Hashes are none.
 */
function versionsOf(artifacts: readonly Artifact[]): Versions | undefined {
  const found = artifacts
    .flatMap(artifact => {
      const version = readVersion(givenVersion(artifact) ?? '');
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

/** Hashes and digests, which may be of digits alone, were given by nobody. */
function givenVersion(artifact: Artifact): string | undefined {
  return artifact.kind === 'image' || artifact.kind === 'commit'
    ? artifact.tag
    : artifact.version;
}
