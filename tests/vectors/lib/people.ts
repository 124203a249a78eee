import { Approval } from '@promotions/backstage-plugin-promotions-common';
import { PeopleDirectory } from '@promotions/backstage-plugin-promotions-common/internal';
import { z } from 'zod';
import { instant } from './values';

/** The groups of a case with their members, and the entity's owner. */
export const peopleSchema = {
  /** Maps a group to its users and groups. */
  members: z
    .record(
      z.string(),
      z.union([
        z.array(z.string()),
        z
          .strictObject({
            users: z.array(z.string()).default([]),
            groups: z.array(z.string()).default([]),
          })
          .transform(({ users, groups }) => [...users, ...groups]),
      ]),
    )
    .default({}),
  owner: z
    .union([z.string(), z.array(z.string())])
    .nullish()
    .transform(owner => [owner ?? []].flat()),
};

/**
 * A user's decision on a gate. `withdraw` cancels the user's earlier decision.
 */
export const approvalSchema = z.strictObject({
  by: z.string(),
  decision: z
    .enum([
      'approve',
      'approved',
      'reject',
      'rejected',
      'withdraw',
      'withdrawn',
    ])
    .default('approve'),
  at: instant.optional(),
  comment: z.string().optional(),
});

type ApprovalCase = z.output<typeof approvalSchema>;

/**
 * Expands a short name to an entity ref: a group if the case lists its members,
 * otherwise a user.
 */
function fullRef(text: string, groups: ReadonlySet<string>): string {
  const [, kind, namespace = 'default', name] =
    /^(?:([^:/]+):)?(?:([^:/]+)\/)?([^:/]+)$/.exec(text.toLowerCase()) ?? [];
  const short = `${namespace}/${name}`;
  return `${kind ?? (groups.has(short) ? 'group' : 'user')}:${short}`;
}

/** Returns a function that expands the names in a case to entity refs. */
export function refReader(members: Record<string, string[]>) {
  const groups = new Set(
    Object.keys(members).map(name =>
      fullRef(name, new Set()).replace(/^[^:]+:/, ''),
    ),
  );
  return (text: string) => (text === 'owner' ? text : fullRef(text, groups));
}

/** Converts the people of a case to a catalog directory. */
export function readPeople(given: {
  members: Record<string, string[]>;
  owner: string[];
}): PeopleDirectory {
  const ref = refReader(given.members);
  return {
    owners: given.owner.map(ref),
    members: Object.fromEntries(
      Object.entries(given.members).map(([group, members]) => [
        ref(group),
        members.map(ref),
      ]),
    ),
    unknownUsers: [],
  };
}

/**
 * Reduces the decisions on one gate to the latest of each user, without
 * withdrawn ones. Missing timestamps default to `now`.
 */
export function readApprovals(
  decisions: readonly ApprovalCase[],
  about: Pick<Approval, 'stage' | 'freight' | 'gate'>,
  now: string,
  ref: (text: string) => string,
): Approval[] {
  const latest = new Map<string, Approval>();
  const inOrder = decisions
    .map(({ by, at = now, ...rest }) => ({ ...rest, by: ref(by), at }))
    .sort((a, b) => Date.parse(a.at) - Date.parse(b.at));
  for (const { by, at, decision, comment } of inOrder) {
    latest.delete(by);
    if (!decision.startsWith('withdraw')) {
      const approves = decision.startsWith('approve');
      latest.set(by, {
        ...about,
        by,
        at,
        comment,
        decision: approves ? 'approve' : 'reject',
      });
    }
  }
  return [...latest.values()];
}

/** Expands the approver names in a document fragment to entity refs. */
export function withFullRefs(
  given: unknown,
  ref: (text: string) => string,
): unknown {
  if (Array.isArray(given)) {
    return given.map(item => withFullRefs(item, ref));
  }
  if (typeof given !== 'object' || given === null) {
    return given;
  }
  return Object.fromEntries(
    Object.entries(given).map(([key, value]) => [
      key,
      key === 'approval'
        ? approvalWithRefs(value, ref)
        : withFullRefs(value, ref),
    ]),
  );
}

function approvalWithRefs(given: unknown, ref: (text: string) => string) {
  if (typeof given !== 'object' || given === null || !('from' in given)) {
    return given;
  }
  const from = [given.from].flat();
  return {
    ...given,
    from: from.map(name => (typeof name === 'string' ? ref(name) : name)),
  };
}
