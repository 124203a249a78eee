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

export const mergeRoutes: Routes = {
  'PUT /repos/{owner}/{repo}/pulls/{pull_number}/merge': withPull(merge),
};

async function merge(pull: StoredPull, { repository, body }: ApiRequest) {
  const { merge_method: method, sha } = mergeBody.parse(body);
  if (!repository.mergeMethods.includes(method)) {
    return refuse(405, `${method} merges are not allowed on this repository.`);
  }
  if (repository.mergeQueue) {
    return refuse(
      405,
      'Repository rule violations found\n\nChanges must be made through the merge queue\n\n',
    );
  }
  const state = await repository.mergeability(pull);
  if (pull.state === 'closed' || state === 'blocked' || state === 'draft') {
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
