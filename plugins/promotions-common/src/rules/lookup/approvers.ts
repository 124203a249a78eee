import { normalizeRef } from '../../lib/normalizeRef';
import { PeopleDirectory } from '../../model';
import { own } from '../../lib/own';
import { compareText } from '../../lib/time/instant';

/** Refers to the entity's owner in the `from` of an approval gate. */
const OWNER = 'owner';

/** The users who can approve or reject at an approval gate. */
export interface Approvers {
  /**
   * True if the gate lists no approvers, so any user who may promote can
   * approve.
   */
  anyone: boolean;
  /** All eligible users, including members of nested groups. */
  users: ReadonlySet<string>;
  /** The refs that the gate lists, with `owner` replaced by the owners. */
  named: string[];
  /** Groups and users that are not in the catalog. */
  unknown: string[];
  /** The entity's owners, if the gate lists `owner`. */
  owners: string[];
  /** True if the gate lists `owner` and the entity has none. */
  unowned: boolean;
}

/**
 * Resolves `from` to users, expanding nested groups and `owner`.
 *
 * @param from - The gate's `from`. If empty, any user who may promote can
 * approve.
 */
export function resolveApprovers(
  from: readonly string[],
  people: PeopleDirectory,
): Approvers {
  const named = [
    ...new Set(
      from
        .flatMap(ref => (ref === OWNER ? people.owners : [ref]))
        .map(normalizeRef),
    ),
  ];
  const users = new Set<string>();
  const unknown = new Set<string>();
  const unknownUsers = new Set(people.unknownUsers.map(normalizeRef));
  const seen = new Set(named);
  // The set grows during iteration, which visits each nested group once.
  for (const ref of seen) {
    const members = own(people.members, ref);
    if (members) {
      members.forEach(member => seen.add(normalizeRef(member)));
    } else if (!ref.startsWith('user:') || unknownUsers.has(ref)) {
      unknown.add(ref);
    } else {
      users.add(ref);
    }
  }
  const includesOwner = from.includes(OWNER);
  return {
    anyone: from.length === 0,
    users,
    named,
    unknown: [...unknown].sort(compareText),
    owners: includesOwner ? people.owners.map(normalizeRef) : [],
    unowned: includesOwner && people.owners.length === 0,
  };
}

/**
 * Returns whether the user's approval or rejection counts at the gate.
 *
 * @param user - Entity ref.
 */
export function isApprover(approvers: Approvers, user: string): boolean {
  return approvers.anyone || approvers.users.has(normalizeRef(user));
}
