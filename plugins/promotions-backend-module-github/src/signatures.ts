import { NewPullRequest } from '@promotions/backstage-plugin-promotions-node';
import { hasRule } from './branchRules';
import { GithubApi } from './GithubApi';
import { sendGraphql } from './graphql';
import {
  comparisonSchema,
  createdCommitSchema,
  repositoryIdSchema,
} from './responses';

/** Unlike the REST API, this updates a branch only if it has not moved. */
const REPLACE_MUTATION = `mutation ($id: ID!, $ref: GitRefname!, $before: GitObjectID!, $after: GitObjectID!) {
  updateRefs(input: { repositoryId: $id, refUpdates: [{ name: $ref, beforeOid: $before, afterOid: $after, force: true }] }) {
    clientMutationId
  }
}`;

/** Returns the commits that must be signed to enter `base`, oldest first. */
async function commitsToVerify(api: GithubApi, base: string, head: string) {
  const range = [base, head].map(encodeURIComponent).join('...');
  const found = (await hasRule(api, base, 'required_signatures'))
    ? await api.askIfAllowed({ path: `/compare/${range}` }, comparisonSchema)
    : undefined;
  return found?.commits ?? [];
}

/** Returns a commit that the branch refuses for its missing or invalid signature. */
export async function findUnverified(
  api: GithubApi,
  base: string,
  head: string,
) {
  const commits = await commitsToVerify(api, base, head);
  return commits.find(({ commit }) => !commit.verification?.verified);
}

/**
 * Replaces the commits of the source branch with copies that GitHub signs, if
 * the target branch requires that. The branch changes in one final request, so
 * this can be repeated after a crash. If GitHub does not sign or refuses the
 * update, the branch stays as it is, and the merge names the rule.
 */
export async function signSourceBranch(
  api: GithubApi,
  { sourceBranch, targetBranch, replaceableCommits = [] }: NewPullRequest,
): Promise<void> {
  const commits =
    replaceableCommits.length > 0
      ? await commitsToVerify(api, targetBranch, sourceBranch)
      : [];
  if (
    commits.every(({ commit }) => commit.verification?.verified) ||
    // Never vouch for a commit that another user has pushed.
    commits.some(({ sha }) => !replaceableCommits.includes(sha))
  ) {
    return;
  }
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
  const { node_id: id } = await api.ask(
    { path: '' },
    { status: 200, schema: repositoryIdSchema },
  );
  await sendGraphql(api, REPLACE_MUTATION, {
    id,
    ref: `refs/heads/${sourceBranch}`,
    before: commits[commits.length - 1].sha,
    after: parents[0],
  });
}
