import { BranchRule, branchSchema } from './responses';
import { GithubApi } from './GithubApi';
import { readableStatuses } from './statuses';

/** Names of the readable checks and statuses of a commit, by state. */
export interface Checks {
  pending: string[];
  failed: string[];
  /** Names of all checks, in any state. */
  reported: string[];
  incomplete?: string;
}

export async function readChecks(
  api: GithubApi,
  commit: string,
): Promise<Checks> {
  const { statuses, incomplete } = await readableStatuses(api, commit);
  const named = (state: 'pending' | 'failed') =>
    statuses.filter(item => item.state === state).map(({ name }) => name);
  return {
    pending: named('pending'),
    failed: named('failed'),
    reported: statuses.map(({ name }) => name),
    incomplete,
  };
}

/**
 * Returns the names of the checks required by branch protection and rulesets,
 * or undefined if the credentials can read neither.
 */
export async function requiredChecks(
  api: GithubApi,
  branch: string,
  rules: BranchRule[] | undefined,
): Promise<string[] | undefined> {
  const found = await readBranch(api, branch);
  return (
    (found || rules) && [
      ...(found?.protection?.required_status_checks?.contexts ?? []),
      ...(rules ?? []).flatMap(({ parameters }) =>
        (parameters?.required_status_checks ?? []).map(
          ({ context }) => context,
        ),
      ),
    ]
  );
}

/** @returns undefined if the credentials cannot read it */
export function readBranch(api: GithubApi, branch: string) {
  const path = `/branches/${encodeURIComponent(branch)}`;
  return api.askIfAllowed({ path }, branchSchema);
}
