/** A tag or commit that does not become a version. */
export interface LeftOut {
  name: string;
  /** Full sentences. */
  reason: string;
}

export interface LeftOutGroup {
  reason: string;
  /** Examples, most recent first. */
  versions: string[];
  count: number;
}

const MAX_EXAMPLES = 10;
const MAX_GROUPS = 20;

/**
 * Groups by reason, for the `excluded` result of a source.
 *
 * @param items - oldest first
 * @param earlier - groups to add to
 */
export function groupLeftOut(
  items: readonly LeftOut[],
  earlier: readonly LeftOutGroup[] = [],
): LeftOutGroup[] {
  const groups = new Map(earlier.map(group => [group.reason, group]));
  for (const { name, reason } of items) {
    const { versions = [], count = 0 } = groups.get(reason) ?? {};
    if (!versions.includes(name)) {
      groups.set(reason, {
        reason,
        versions: [name, ...versions].slice(0, MAX_EXAMPLES),
        count: count + 1,
      });
    }
  }
  return [...groups.values()].slice(-MAX_GROUPS);
}

/** The number of recent artifacts that the backend tracks per subscription. */
export const MAX_TRACKED_ARTIFACTS = 200;

/**
 * Returns the eligible tags that the subscription has never returned.
 *
 * @param eligible - lowest first
 * @param returned - the tags of the tracked and the new artifacts
 */
export function unusedTags(
  eligible: readonly string[],
  returned: readonly string[],
): string[] {
  const used = new Set(returned);
  // Only the most recent artifacts are tracked. Once that limit is reached, skip the tags below
  // the lowest tracked one, because it is unknown whether they were returned.
  const start =
    returned.length < MAX_TRACKED_ARTIFACTS
      ? 0
      : Math.max(
          0,
          eligible.findIndex(tag => used.has(tag)),
        );
  return eligible.slice(start).filter(tag => !used.has(tag));
}
