import {
  ForgeApi,
  MergeAnswer,
  MergeRequest,
} from '@promotions/backstage-plugin-promotions-node';
import {
  approvalsSchema,
  GitlabRequest,
  projectSchema,
  requestSchema,
} from './responses';
import {
  checkRules,
  checkState,
  notPermitted,
  retrySoon,
  waiting,
} from './mergeBlockers';
import { hasMoved } from './errors';

export function readRequest(
  api: ForgeApi,
  number: number,
): Promise<GitlabRequest> {
  return api.ask(
    { path: `/merge_requests/${number}` },
    { status: 200, schema: requestSchema },
  );
}

/**
 * Merges immediately if possible. Does not use auto-merge, which could merge
 * after the promotion has ended.
 */
export async function merge(
  api: ForgeApi,
  { number, head, method }: MergeRequest,
): Promise<MergeAnswer> {
  const path = `/merge_requests/${number}`;
  const request = await readRequest(api, number);
  const settled = checkState(request, head);
  if (settled) {
    return settled;
  }
  const project = await api.ask(
    { path: '' },
    { status: 200, schema: projectSchema },
  );
  const approvals =
    request.detailed_merge_status === 'not_approved'
      ? await api.askIfAllowed({ path: `${path}/approvals` }, approvalsSchema)
      : undefined;
  const blocker = checkRules(request, {
    project,
    method,
    approvalsLeft: approvals?.approvals_left,
  });
  if (blocker) {
    return blocker;
  }
  // If squashing is required, GitLab rejects a merge that does not request it.
  const squash =
    method === 'squash' ||
    (request.squash_on_merge ?? project.squash_option === 'always');
  const response = await api.send({
    method: 'PUT',
    path: `${path}/merge`,
    body: { sha: head, squash },
  });
  const errorText = api.told(response);
  // The token was just accepted, so 401 means no merge permission. The next
  // poll detects an expired token.
  if (response.status === 401) {
    return notPermitted(request);
  }
  if (response.status === 409) {
    return retrySoon(request, 'has just changed.');
  }
  // These responses give no reason, so read it from the merge request.
  const after =
    [405, 406, 422].includes(response.status) && !hasMoved(errorText)
      ? await readRequest(api, number)
      : api.read(response, { status: 200, schema: requestSchema });
  return (
    checkState(after, head) ??
    waiting(
      after,
      `cannot be merged yet: ${api.shown(after.merge_error ?? errorText)}`,
    )
  );
}
