import { NewPullRequest } from '@promotions/backstage-plugin-promotions-node';
import { hasRule, readRules } from './branchRules';
import { GithubApi } from './GithubApi';
import { sendGraphql } from './graphql';
import {
  commitsSchema,
  createdCommitSchema,
  repositoryIdentitySchema,
  rulesetSchema,
} from './responses';

/** Unlike the REST API, this updates a branch only if it has not moved. */
const REPLACE_MUTATION = `mutation ($id: ID!, $ref: GitRefname!, $before: GitObjectID!, $after: GitObjectID!) {
  updateRefs(input: { repositoryId: $id, refUpdates: [{ name: $ref, beforeOid: $before, afterOid: $after, force: true }] }) {
    clientMutationId
  }
}`;

/** See `PullRequestProvider.branchRequiringSignatures`. */
export async function branchRequiringSignatures(
  api: GithubApi,
  branch?: string,
): Promise<string | undefined> {
  const name = branch ?? (await readRepository(api)).default_branch;
  for (const { type, ruleset_id: id } of (await readRules(api, name)) ?? []) {
    const ruleset =
      type === 'required_signatures' && id !== undefined
        ? await api.askIfAllowed({ path: `/rulesets/${id}` }, rulesetSchema)
        : undefined;
    const bypass = ruleset?.current_user_can_bypass;
    if (bypass === 'never' || bypass === 'pull_requests_only') {
      return name;
    }
  }
  return undefined;
}

/** Returns a commit of a pull request whose signature is missing or invalid. */
export async function findUnverified(api: GithubApi, number: number) {
  const commits = await api.askIfAllowed(
    { path: `/pulls/${number}/commits`, query: { per_page: '100' } },
    commitsSchema,
  );
  return commits?.find(({ commit }) => !commit.verification?.verified);
}

/**
 * Replaces the promotion's commits with copies that GitHub signs, if the target
 * branch requires that. The branch changes in one final request, so this can be
 * repeated after a crash. If GitHub does not sign or refuses the update, the
 * branch stays as it is, and the merge names the rule.
 */
export async function signSourceBranch(
  api: GithubApi,
  { sourceBranch, targetBranch, replaceableCommits = [] }: NewPullRequest,
): Promise<void> {
  if (
    replaceableCommits.length === 0 ||
    !(await hasRule(api, targetBranch, 'required_signatures'))
  ) {
    return;
  }
  const newestFirst = await api.ask(
    { path: '/commits', query: { sha: sourceBranch } },
    { status: 200, schema: commitsSchema },
  );
  // Never vouch for a commit that another user has pushed.
  const end = newestFirst.findIndex(
    ({ sha, commit }) =>
      !replaceableCommits.includes(sha) || commit.verification?.verified,
  );
  if (end <= 0) {
    return;
  }
  const commits = newestFirst.slice(0, end).reverse();
  let parents = commits[0].parents.map(({ sha }) => sha);
  for (const { commit } of commits) {
    // GitHub signs only for an App, and only without an author or a committer.
    const body = { message: commit.message, tree: commit.tree.sha, parents };
    const copy = await api.ask(
      { method: 'POST', path: '/git/commits', body },
      { status: 201, schema: createdCommitSchema },
    );
    if (!copy.verification.verified) {
      return;
    }
    parents = [copy.sha];
  }
  const { node_id: id } = await readRepository(api);
  await sendGraphql(api, REPLACE_MUTATION, {
    id,
    ref: `refs/heads/${sourceBranch}`,
    before: newestFirst[0].sha,
    after: parents[0],
  });
}

function readRepository(api: GithubApi) {
  return api.ask(
    { path: '' },
    { status: 200, schema: repositoryIdentitySchema },
  );
}
