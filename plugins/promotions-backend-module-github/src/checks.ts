import { branchRulesSchema, branchSchema } from './answers';
import { GithubApi } from './GithubApi';
import { readableStatuses } from './statuses';

/** Names of the checks and statuses of a commit, as far as they may be read. */
export interface Checks {
  pending: string[];
  failed: string[];
}

/** What is known of the checks of a commit. */
export async function readChecks(
  api: GithubApi,
  commit: string,
): Promise<Checks> {
  const { statuses } = await readableStatuses(api, commit);
  const named = (state: keyof Checks) =>
    statuses.filter(one => one.state === state).map(({ name }) => name);
  return { pending: named('pending'), failed: named('failed') };
}

/**
 * Names of the checks without which nothing is merged into the branch, by its
 * protection and by rulesets. Undefined where neither may be read.
 */
export async function requiredChecks(
  api: GithubApi,
  branch: string,
): Promise<string[] | undefined> {
  const name = encodeURIComponent(branch);
  const found = await api.askIfAllowed(
    { path: `/branches/${name}` },
    branchSchema,
  );
  const rules = await api.askIfAllowed(
    { path: `/rules/branches/${name}`, query: { per_page: '100' } },
    branchRulesSchema,
  );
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
