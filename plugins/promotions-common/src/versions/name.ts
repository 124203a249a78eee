import { Freight } from '../model';
import { formatList, parenthetical } from '../lib/sentences';
import { artifactVersion } from './artifact';
import { requireFreight } from './partial';

/**
 * Returns the version of freight: that of its first artifact, or its alias
 * if it has no artifacts.
 *
 * @public
 */
export function freightVersion(
  freight: Pick<Freight, 'alias' | 'artifacts'>,
): string {
  const [first] = freight.artifacts;
  return first ? artifactVersion(first) : freight.alias;
}

type Named = Pick<Freight, 'alias' | 'artifacts' | 'qualifier'>;

/** Returns the name for messages and pages: `1.2.0`, or `1.0.0 (web 7.1.0)`. */
export function displayVersion(freight: Named): string {
  return `${freightVersion(freight)}${parenthetical(freight.qualifier)}`;
}

/**
 * Returns display versions for several freight. Adds the alias where two share
 * a version, such as after a tag was rebuilt.
 */
export function freightVersions(
  freights: ReadonlyArray<Named & Pick<Freight, 'id'>>,
): string[] {
  const idsByVersion = new Map<string, Set<string>>();
  for (const freight of freights) {
    const version = displayVersion(freight);
    const ids = idsByVersion.get(version) ?? new Set();
    idsByVersion.set(version, ids.add(freight.id));
  }
  return freights.map(freight => {
    const version = displayVersion(freight);
    return idsByVersion.get(version)!.size > 1 ? freightName(freight) : version;
  });
}

/** Returns the version and alias of freight, such as `1.2.0 (calm-otter)`. */
export function freightName(freight: Named): string {
  const version = freightVersion(freight);
  const details = [freight.qualifier, freight.alias].filter(
    it => it && it !== version,
  );
  return `${version}${parenthetical(details.join(', '))}`;
}

/**
 * Like {@link freightVersions}, but by id. Unknown freight is shown as a short
 * id.
 */
export function versionsIn(
  snapshot: { freight: readonly Freight[] },
  ids: readonly string[],
): string[] {
  requireFreight(snapshot, { freight: ids });
  const { freight } = snapshot;
  const found = ids.flatMap(id => freight.find(known => known.id === id) ?? []);
  const versions = freightVersions(found);
  return ids.map(
    id => versions[found.findIndex(known => known.id === id)] ?? id.slice(0, 7),
  );
}

/** Like {@link versionsIn}, for one id. */
export function versionIn(
  snapshot: { freight: readonly Freight[] },
  id: string,
): string {
  return versionsIn(snapshot, [id])[0];
}

/** Returns the display name of a member of a set, such as `chart 2.0.1`. */
export function memberName(freight: Freight): string {
  return `${freight.origin} ${displayVersion(freight)}`;
}

/**
 * Returns the display name of a set: `1.2.0`, or `app 1.2.0 and chart 2.0.1`.
 */
export function setName(members: readonly Freight[]): string {
  return members.length === 1
    ? displayVersion(members[0])
    : formatList(members.map(memberName));
}

/** Like {@link setName}, but by id. */
export function setNameIn(
  snapshot: { freight: readonly Freight[] },
  ids: readonly string[],
): string {
  const found = ids.flatMap(
    id => snapshot.freight.find(known => known.id === id) ?? [],
  );
  return found.length === ids.length
    ? setName(found)
    : formatList(versionsIn(snapshot, ids));
}

/**
 * Returns distinct display names for the replaced freight and its replacement.
 */
export function namesOfChange(
  snapshot: { freight: readonly Freight[] },
  from: readonly string[],
  to: readonly string[],
): string[] {
  return to.length > 1
    ? [setNameIn(snapshot, from), setNameIn(snapshot, to)]
    : versionsIn(snapshot, [...from, ...to]);
}
