import { Freight } from '../model';
import { listed } from '../support/sentences';
import { artifactVersion } from './artifact';

/**
 * What people call freight: the version of its first artifact, and its alias
 * where it has none.
 *
 * @public
 */
export function freightVersion(
  freight: Pick<Freight, 'alias' | 'artifacts'>,
): string {
  const [first] = freight.artifacts;
  return first ? artifactVersion(first) : freight.alias;
}

/**
 * What people call each freight that one message names: its version, and its
 * alias as well where other freight of the message has the same version, as
 * after a tag was built again.
 *
 * @public
 */
export function freightVersions(
  freights: ReadonlyArray<Pick<Freight, 'id' | 'alias' | 'artifacts'>>,
): string[] {
  return freights.map(freight => {
    const version = freightVersion(freight);
    const isShared = freights.some(
      other => other.id !== freight.id && freightVersion(other) === version,
    );
    return isShared ? freightName(freight) : version;
  });
}

/**
 * Freight as people tell it from other freight: `1.2.0 (calm-otter)`.
 *
 * @public
 */
export function freightName(
  freight: Pick<Freight, 'alias' | 'artifacts'>,
): string {
  const version = freightVersion(freight);
  return version === freight.alias ? version : `${version} (${freight.alias})`;
}

/**
 * As {@link freightVersions}, by id; the beginning of the id of what is too old
 * to be in the snapshot.
 *
 * @public
 */
export function versionsIn(
  { freight }: { freight: readonly Freight[] },
  ids: readonly string[],
): string[] {
  const found = ids.flatMap(id => freight.find(known => known.id === id) ?? []);
  const versions = freightVersions(found);
  return ids.map(
    id => versions[found.findIndex(known => known.id === id)] ?? id.slice(0, 7),
  );
}

/** As {@link versionsIn}, of one. @public */
export function versionIn(
  snapshot: { freight: readonly Freight[] },
  id: string,
): string {
  return versionsIn(snapshot, [id])[0];
}

/** What a sentence calls a member of a set: `chart 2.0.1`. @public */
export function memberName(freight: Freight): string {
  return `${freight.origin} ${freightVersion(freight)}`;
}

/** What a promotion carries: `1.2.0`, or `app 1.2.0 and chart 2.0.1`. @public */
export function setName(members: readonly Freight[]): string {
  return members.length === 1
    ? freightVersion(members[0])
    : listed(members.map(memberName));
}

/** As {@link setName}, by id. @public */
export function setNameIn(
  snapshot: { freight: readonly Freight[] },
  ids: readonly string[],
): string {
  const found = ids.flatMap(
    id => snapshot.freight.find(known => known.id === id) ?? [],
  );
  return found.length === ids.length
    ? setName(found)
    : listed(versionsIn(snapshot, ids));
}

/** Names for what is replaced and what replaces it, which tell them apart. @internal */
export function namesOfChange(
  snapshot: { freight: readonly Freight[] },
  from: readonly string[],
  to: readonly string[],
): string[] {
  return to.length > 1
    ? [setNameIn(snapshot, from), setNameIn(snapshot, to)]
    : versionsIn(snapshot, [...from, ...to]);
}
