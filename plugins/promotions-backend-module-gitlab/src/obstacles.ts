import {
  MergeAnswer,
  MergeMethod,
} from '@promotions/backstage-plugin-promotions-node';
import { GitlabProject, GitlabRequest, mergeCommitOf } from './answers';
import { stateOf } from './statuses';

const SOON_MS = 3_000;

/** Values of `detailed_merge_status` that pass within moments. */
const CHECKING = ['preparing', 'unchecked', 'checking', 'approvals_syncing'];

/** What other values mean. Those that are missing here are shown as they are. */
const REASONS: Record<string, string> = {
  ci_must_pass:
    'needs a pipeline that has succeeded. Run one, or its manual jobs.',
  discussions_not_resolved: 'has open threads. Resolve them.',
  draft_status: 'is a draft. Mark it as ready.',
  jira_association_missing:
    'must name a Jira issue in its title or description.',
  locked_lfs_files: 'changes files that somebody has locked.',
  locked_paths: 'changes files that somebody has locked.',
  merge_request_blocked: 'waits for another merge request.',
  merge_time: 'must not be merged before the time that is set for it.',
  not_approved: 'waits for approval.',
  requested_changes: 'waits for a reviewer who has requested changes.',
  security_policy_violations: 'violates a security policy.',
  status_checks_must_pass: 'waits for external status checks.',
  title_regex: 'has a title that the project does not allow. Change it.',
};

/** The answer, where the request alone decides it. */
export function byState(
  request: GitlabRequest,
  head: string,
): MergeAnswer | undefined {
  const {
    state,
    detailed_merge_status: status,
    target_branch: branch,
  } = request;
  if (state === 'merged') {
    return { state, mergeCommit: mergeCommitOf(request) };
  }
  if (state === 'closed') {
    return impossible(request, 'was closed without being merged.');
  }
  if (state === 'locked') {
    return soon(request, 'is being merged.');
  }
  if (status === undefined) {
    return waiting(
      request,
      'must be merged by a person: promotions need GitLab 15.6 or later for that.',
    );
  }
  if (request.sha !== head) {
    return soon(request, 'has just changed.');
  }
  // Until it is prepared, its pipeline may be missing.
  if (CHECKING.includes(status) || request.prepared_at === null) {
    return soon(request, 'is still being checked by GitLab.');
  }
  if (status === 'commits_status') {
    return impossible(
      request,
      `has nothing to merge. Check branch "${request.source_branch}".`,
    );
  }
  // The status names only the first obstacle, and conflicts come late.
  if (request.has_conflicts || status === 'conflict') {
    return impossible(
      request,
      `conflicts with branch "${branch}". Promote again to start from its current state.`,
    );
  }
  // A rebase would replace the commit that the promotion is to merge.
  if (status === 'need_rebase') {
    return impossible(
      request,
      `is behind branch "${branch}", which the merge method of the project does not allow. Promote again to start from its current state.`,
    );
  }
  return undefined;
}

/** What the rules of the project have against merging an open request now. */
export function byRules(
  request: GitlabRequest,
  rules: {
    project: GitlabProject;
    method: MergeMethod;
    approvalsLeft?: number;
  },
): MergeAnswer | undefined {
  const { project, method, approvalsLeft } = rules;
  const { detailed_merge_status: status = '' } = request;
  if (
    (method === 'squash' &&
      project.squash_option === 'never' &&
      !request.squash_on_merge) ||
    (method === 'rebase' && project.merge_method !== 'ff')
  ) {
    return impossible(
      request,
      `cannot be merged by ${method} in this project. Leave \`method\` out to merge as the project does.`,
    );
  }
  const pipeline = pipelineOf(request);
  if (
    pipeline &&
    stateOf(pipeline) === 'failed' &&
    (project.only_allow_merge_if_pipeline_succeeds || status === 'ci_must_pass')
  ) {
    return impossible(
      request,
      `cannot be merged: its pipeline did not succeed. See ${pipeline.web_url}, and promote again.`,
    );
  }
  if (approvalsLeft) {
    return waiting(
      request,
      `waits for ${approvalsLeft} more approval${
        approvalsLeft > 1 ? 's' : ''
      }.`,
    );
  }
  if (status !== 'mergeable' && status !== 'ci_still_running') {
    return waiting(
      request,
      REASONS[status] ?? `waits for what GitLab calls "${status}".`,
    );
  }
  if (request.user?.can_merge === false) {
    return notPermitted(request);
  }
  // Merging at once would pass those who wait in the train.
  if (project.merge_trains_enabled) {
    return waiting(
      request,
      'must go through the merge train. Add it to the train.',
    );
  }
  if (pipeline?.status === 'manual') {
    return status === 'mergeable'
      ? undefined
      : waiting(request, REASONS.ci_must_pass);
  }
  // One that is not required may fail, but is waited for.
  return status === 'ci_still_running' ||
    (pipeline && stateOf(pipeline) === 'pending')
    ? { ...waiting(request, 'waits for its pipeline.'), unattended: true }
    : undefined;
}

/**
 * After a push, GitLab names the pipeline of the commit before for a while.
 * Pipelines of merged results run on a commit of their own.
 */
function pipelineOf({ head_pipeline: pipeline, sha, iid }: GitlabRequest) {
  return pipeline?.sha === sha ||
    pipeline?.ref === `refs/merge-requests/${iid}/merge`
    ? pipeline
    : undefined;
}

export function notPermitted(request: GitlabRequest): MergeAnswer {
  return waiting(
    request,
    `waits for somebody who may merge into the protected branch "${request.target_branch}". Merge it, or ask a maintainer to allow that to the user of the token.`,
  );
}

export function waiting({ iid }: GitlabRequest, what: string) {
  return {
    state: 'waiting' as const,
    message: `Merge request !${iid} ${what}`,
  };
}

export function soon(request: GitlabRequest, what: string): MergeAnswer {
  return { ...waiting(request, what), retryAfterMs: SOON_MS, unattended: true };
}

function impossible(request: GitlabRequest, what: string): MergeAnswer {
  return { ...waiting(request, what), state: 'impossible' };
}
