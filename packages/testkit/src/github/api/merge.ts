import { z } from 'zod';
import { StoredPull } from '../storedPulls';
import { Body, Schemas } from '../types';
import { withPull } from './pulls';
import { ok, refuse } from './responses';
import { ApiRequest, Routes } from './routes';

const NOT_MERGEABLE = 'Pull Request is not mergeable';

const mergeBody = z.strictObject({
  merge_method: z.enum(['merge', 'squash', 'rebase']).default('merge'),
  sha: z.string().optional(),
}) satisfies z.ZodType<Body<'pulls/merge'>>;

const updateBody = z.strictObject({
  expected_head_sha: z.string(),
}) satisfies z.ZodType<Body<'pulls/update-branch'>>;

const METHOD_NAMES = {
  merge: 'Merge commits',
  squash: 'Squash merges',
  rebase: 'Rebase merges',
};

export const mergeRoutes: Routes = {
  'PUT /repos/{owner}/{repo}/pulls/{pull_number}/update-branch':
    withPull(updateBranch),
  'PUT /repos/{owner}/{repo}/pulls/{pull_number}/merge': withPull(merge),
};

async function merge(pull: StoredPull, { repository, body }: ApiRequest) {
  const { merge_method: method, sha } = mergeBody.parse(body);
  if (!repository.mergeMethods.includes(method)) {
    return refuse(
      405,
      `${METHOD_NAMES[method]} are not allowed on this repository.`,
    );
  }
  if (method === 'merge' && repository.protection.linearHistory) {
    return refuse(405, 'This branch must not contain merge commits.');
  }
  if (repository.mergeQueue && !repository.mayBypass) {
    return refuse(
      405,
      'Repository rule violations found\n\nChanges must be made through the merge queue\n\n',
    );
  }
  if (!repository.mayBypass && (await repository.lacksSignatures(pull))) {
    return refuse(
      405,
      'Repository rule violations found\n\nCommits must have verified signatures.\n\n',
    );
  }
  const state = await repository.mergeability(pull);
  const isBlocked =
    ['blocked', 'behind'].includes(state) && !repository.mayBypass;
  if (pull.state === 'closed' || state === 'draft' || isBlocked) {
    return refuse(405, NOT_MERGEABLE);
  }
  if (sha && sha !== (await repository.headOf(pull))) {
    return refuse(409, 'Head branch was modified. Review and try again.');
  }
  const commit = await repository.merge(pull.number, method);
  if (!commit) {
    return refuse(405, NOT_MERGEABLE);
  }
  return ok<Schemas['pull-request-merge-result']>({
    sha: commit,
    merged: true,
    message: 'Pull Request successfully merged',
  });
}

async function updateBranch(
  pull: StoredPull,
  { repository, body }: ApiRequest,
) {
  if (
    updateBody.parse(body).expected_head_sha !== (await repository.headOf(pull))
  ) {
    return refuse(422, 'expected head sha didn’t match current head ref.');
  }
  if (!(await repository.isBehind(pull))) {
    return refuse(422, 'There are no new commits on the base branch.');
  }
  return (await repository.updateBranch(pull.number))
    ? { status: 202, body: { message: 'Updating pull request branch.' } }
    : refuse(422, 'merge conflict between base and head');
}
