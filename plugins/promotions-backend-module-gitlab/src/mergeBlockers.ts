import {
  MergeAnswer,
  MergeMethod,
} from '@promotions/backstage-plugin-promotions-node';
import { mergeAnswers } from '@promotions/backstage-plugin-promotions-node/internal';
import {
  CHECKING,
  GitlabProject,
  GitlabRequest,
  mergeCommitOf,
} from './responses';
import { stateOf } from './statuses';

const { waiting, unattended, idle, retrySoon, impossible } = mergeAnswers(
  ({ iid }: GitlabRequest) => `Merge request !${iid}`,
);

export { waiting, idle, retrySoon, impossible };

/** Messages for the other values. Unknown values are shown verbatim. */
const REASONS: Record<string, string> = {
  ci_must_pass:
    'requires a successful pipeline. Run a pipeline or its manual jobs.',
  discussions_not_resolved: 'has open threads. Resolve them.',
  draft_status: 'is a draft. Mark it as ready.',
  jira_association_missing:
    'must name a Jira issue in its title or description.',
  locked_lfs_files: 'changes locked files.',
  locked_paths: 'changes locked files.',
  merge_request_blocked: 'is waiting for another merge request.',
  merge_time: 'cannot be merged before its scheduled time.',
  not_approved: 'is waiting for approval.',
  requested_changes: 'is waiting for a reviewer who requested changes.',
  security_policy_violations: 'violates a security policy.',
  status_checks_must_pass: 'is waiting for external status checks.',
  title_regex: 'has a title that the project does not allow. Change it.',
};

/**
 * Returns the outcome if the state of the merge request alone determines it.
 */
export function checkState(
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
    return retrySoon(request, 'is being merged.');
  }
  if (status === undefined) {
    return waiting(
      request,
      'must be merged manually: automatic merging requires GitLab 15.6 or later.',
    );
  }
  if (request.sha !== head) {
    return retrySoon(request, 'has just changed.');
  }
  // The pipeline may be missing until the merge request is prepared.
  if (CHECKING.includes(status) || request.prepared_at === null) {
    return retrySoon(request, 'is still being checked by GitLab.');
  }
  if (status === 'commits_status') {
    return impossible(
      request,
      `has nothing to merge. Check branch "${request.source_branch}".`,
    );
  }
  // The status reports only the first blocker, and conflicts are checked late.
  if (request.has_conflicts || status === 'conflict') {
    return impossible(
      request,
      `conflicts with branch "${branch}". Promote again to start from its current state.`,
    );
  }
  return undefined;
}

/** Returns the outcome if the project's rules block the merge. */
export function checkRules(
  request: GitlabRequest,
  rules: {
    project: GitlabProject;
    method: MergeMethod;
    approvalsLeft?: number;
    /** Whether a merge train merges the request, which rebases it itself. */
    byTrain: boolean;
  },
): MergeAnswer | undefined {
  const { project, method, approvalsLeft, byTrain } = rules;
  const { detailed_merge_status: reported = '' } = request;
  const status = byTrain && reported === 'need_rebase' ? 'mergeable' : reported;
  if (
    (method === 'squash' &&
      project.squash_option === 'never' &&
      !request.squash_on_merge) ||
    (method === 'rebase' && project.merge_method !== 'ff')
  ) {
    return impossible(
      request,
      `cannot be merged by ${method} in this project. Omit \`method\` to use the project's merge method.`,
    );
  }
  if (status === 'need_rebase') {
    const error = request.merge_error ? ` ${request.merge_error}` : '';
    return {
      ...waiting(
        request,
        `is behind branch "${request.target_branch}", which the project's merge method does not allow.${error}`,
      ),
      behind: true,
    };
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
      `is waiting for ${approvalsLeft} more approval${
        approvalsLeft > 1 ? 's' : ''
      }.`,
    );
  }
  // GitLab creates the pipeline, and updates the status, in the background.
  const awaitsPipeline =
    status === 'ci_still_running' ||
    (status === 'ci_must_pass' &&
      !(pipeline && stateOf(pipeline) === 'skipped'));
  if (status !== 'mergeable' && !awaitsPipeline) {
    return waiting(
      request,
      REASONS[status] ?? `is blocked by GitLab merge status "${status}".`,
    );
  }
  if (request.user?.can_merge === false) {
    return notPermitted(request);
  }
  if (pipeline?.status === 'manual') {
    return status === 'mergeable'
      ? undefined
      : waiting(request, REASONS.ci_must_pass);
  }
  // Wait for an optional pipeline, but allow it to fail.
  if (
    status === 'ci_still_running' ||
    (pipeline && stateOf(pipeline) === 'pending')
  ) {
    return unattended(request, 'is waiting for its pipeline.');
  }
  return awaitsPipeline
    ? idle(
        request,
        `is waiting for its pipeline${pipeline ? '' : ' to start'}.`,
      )
    : undefined;
}

/**
 * Ignores the previous commit's pipeline, which GitLab still reports shortly
 * after a push. Merged results pipelines run on a separate commit.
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
    `requires permission to merge into the protected branch "${request.target_branch}". Merge it manually, or ask a maintainer to grant that permission to the token's user.`,
  );
}
