const AT_END = /^[^\n]* \(#(\d+)\)(?:\n|$)/;

/**
 * How forges name the change request in the message of its commit, by the types
 * of Backstage's integrations. Elsewhere a number may be that of an issue.
 */
const FORMS: Record<string, RegExp[]> = {
  github: [/^Merge pull request #(\d+) from /, AT_END],
  gitlab: [/^See merge request \S*!(\d{1,15})\s*$/m],
  bitbucketCloud: [/^Merged in .+ \(pull request #(\d+)\)/],
  bitbucketServer: [/^(?:Merge pull|Pull) request #(\d+)(?: in |: )/],
  gitea: [
    /^Merge pull request '.*' \(#(\d+)\) from /,
    AT_END,
    /^Reviewed-on: \S+\/pulls\/(\d+)\s*$/m,
  ],
  azure: [/^Merged PR (\d+): /, /^Merge pull request (\d+) from \S+ into /],
};

/** A commit, as far as it tells of change requests. @internal */
export interface RequestedCommit {
  commit: string;
  /** Subject and body. */
  message: string;
  /** Hashes, that of the branch which it was merged into first. */
  parents: readonly string[];
}

/**
 * Number of the change request that the message of a commit names.
 *
 * @param forge - as for `repositoryLinks`; where it is not known, all forms count
 * @internal
 */
export function changeRequestIn(
  message: string,
  forge: string | undefined,
): string | undefined {
  const forms =
    forge !== undefined && Object.hasOwn(FORMS, forge)
      ? FORMS[forge]
      : Object.values(FORMS).flat();
  for (const form of forms) {
    const number = form.exec(message)?.[1];
    if (number) {
      return number;
    }
  }
  return undefined;
}

/**
 * The change request that each commit came with: the one that it names, or that
 * of the merge which has brought it.
 *
 * @param commits - none before those that follow it
 * @returns numbers by hash
 * @internal
 */
export function changeRequestsOf(
  commits: readonly RequestedCommit[],
  forge: string | undefined,
): Map<string, string> {
  const known = new Map(commits.map(each => [each.commit, each]));
  const main = new Set<string>();
  for (
    let next: RequestedCommit | undefined = commits[0];
    next;
    next = known.get(next.parents[0])
  ) {
    main.add(next.commit);
  }
  const found = new Map<string, string>();
  for (const { commit, message } of commits) {
    const number = changeRequestIn(message, forge);
    if (number) {
      found.set(commit, number);
    }
  }
  // The oldest first: what it has brought, later ones have not.
  for (const { commit, parents } of [...commits].reverse()) {
    const number = found.get(commit);
    const brought = number ? parents.slice(1) : [];
    for (const hash of brought) {
      const next = known.get(hash);
      if (next && !main.has(hash) && !found.has(hash)) {
        found.set(hash, number!);
        brought.push(...next.parents);
      }
    }
  }
  return found;
}
