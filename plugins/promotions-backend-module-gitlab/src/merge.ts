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
  idle,
  impossible,
  notPermitted,
  retrySoon,
  waiting,
} from './mergeBlockers';
import { addToTrain, hasMergeTrains, isOnTrain, onTrain } from './mergeTrain';
import { withMergedCommit } from './commits';
import { hasMoved } from './errors';

export async function readRequest(
  api: ForgeApi,
  number: number,
): Promise<GitlabRequest> {
  const request = await api.ask(
    { path: `/merge_requests/${number}` },
    { status: 200, schema: requestSchema },
  );
  return withMergedCommit(api, request);
}

/**
 * Merges, or joins the merge train, if that is possible now. Does not use
 * auto-merge, which could merge a later push.
 */
export async function merge(
  api: ForgeApi,
  { number, head, method, bypass, queued, readTrailers }: MergeRequest,
): Promise<MergeAnswer> {
  const path = `/merge_requests/${number}`;
  const request = await readRequest(api, number);
  // While on the train, the status is that of the train's pipeline.
  if (queued && request.state === 'opened' && request.sha === head) {
    return (await isOnTrain(api, request))
      ? onTrain(request)
      : droppedFromTrain(await readRequest(api, number), head);
  }
  const settled = checkState(request, head);
  if (settled) {
    return settled;
  }
  const project = await api.ask(
    { path: '' },
    { status: 200, schema: projectSchema },
  );
  const byTrain = hasMergeTrains(project) && !bypass;
  if (byTrain && (await isOnTrain(api, request))) {
    return onTrain(request);
  }
  const approvals =
    request.detailed_merge_status === 'not_approved'
      ? await api.askIfAllowed({ path: `${path}/approvals` }, approvalsSchema)
      : undefined;
  const blocker = checkRules(
    { ...request, merge_error: api.shown(request.merge_error ?? '') },
    {
      project,
      method,
      byTrain,
      approvalsLeft: approvals?.approvals_left,
    },
  );
  if (blocker) {
    return blocker;
  }
  // If squashing is required, GitLab rejects a merge that does not request it.
  const squash =
    method === 'squash' ||
    (request.squash_on_merge ?? project.squash_option === 'always');
  if (byTrain) {
    return addToTrain(api, request, { sha: head, squash });
  }
  // The default message is only the title. A project's own template stays in
  // effect, because a push rule may require its format.
  const trailers =
    squash && !project.squash_commit_template && (await readTrailers?.());
  const response = await api.send({
    method: 'PUT',
    path: `${path}/merge`,
    body: {
      sha: head,
      squash,
      ...(trailers && {
        squash_commit_message: `${request.title}\n\n${trailers}`,
      }),
    },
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
      : await withMergedCommit(
          api,
          api.read(response, { status: 200, schema: requestSchema }),
        );
  if (after.detailed_merge_status === 'need_rebase') {
    return retrySoon(after, 'lost to a concurrent merge.');
  }
  // If GitLab reports no merge error, the status that allowed the merge was outdated.
  // The next poll reads the real cause.
  const wait = after.merge_error ? waiting : idle;
  return (
    checkState(after, head) ??
    wait(
      after,
      `cannot be merged yet: ${api.shown(after.merge_error ?? errorText)}`,
    )
  );
}

/** @param request - read again, because it may have been merged meanwhile */
function droppedFromTrain(request: GitlabRequest, head: string): MergeAnswer {
  return (
    (request.state === 'opened' ? undefined : checkState(request, head)) ??
    impossible(
      request,
      `was removed from the merge train. See ${request.web_url} for the cause, and promote again.`,
    )
  );
}
