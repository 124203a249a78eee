import { PullRequest } from '@promotions/backstage-plugin-promotions-node';
import { z } from 'zod';

/*
 * Schemas of GitLab's merge request responses. Fields that depend on the
 * version, the tier or the token's role are optional.
 */

export const pipelineSchema = z.object({
  id: z.number(),
  sha: z.string(),
  ref: z.string().nullish(),
  source: z.string().nullish(),
  status: z.string(),
  web_url: z.string(),
});

export const userSchema = z.object({ id: z.number(), username: z.string() });

export const requestSchema = z.object({
  id: z.number(),
  iid: z.number(),
  web_url: z.string(),
  state: z.enum(['opened', 'locked', 'merged', 'closed']),
  title: z.string(),
  description: z.string().nullable(),
  draft: z.boolean().optional(),
  merged_at: z.string().nullish(),
  merge_user: userSchema.nullish(),
  source_branch: z.string(),
  target_branch: z.string(),
  source_project_id: z.number().nullable(),
  target_project_id: z.number(),
  sha: z.string().nullable(),
  merge_commit_sha: z.string().nullish(),
  /** Only webhooks have it. See `withMergedCommit`. */
  merged_commit_sha: z.string().nullish(),
  squash_commit_sha: z.string().nullish(),
  squash_on_merge: z.boolean().nullish(),
  detailed_merge_status: z.string().optional(),
  has_conflicts: z.boolean().optional(),
  reviewers: z.array(userSchema).nullish(),
  created_at: z.string().optional(),
  prepared_at: z.string().nullish(),
  // Not included in list responses.
  head_pipeline: pipelineSchema.nullish(),
  merge_error: z.string().nullish(),
  user: z.object({ can_merge: z.boolean() }).optional(),
});

export const projectSchema = z.object({
  merge_method: z.string().optional(),
  squash_option: z.string().optional(),
  squash_commit_template: z.string().nullish(),
  only_allow_merge_if_pipeline_succeeds: z.boolean().nullish(),
  merge_pipelines_enabled: z.boolean().nullish(),
  merge_trains_enabled: z.boolean().nullish(),
});

export const approvalsSchema = z.object({
  approvals_left: z.number().optional(),
});

export type GitlabRequest = z.infer<typeof requestSchema>;
export type GitlabProject = z.infer<typeof projectSchema>;

/**
 * The resulting commit on the target branch. A fast-forward creates no merge
 * commit.
 */
export function mergeCommitOf(merged: GitlabRequest): string {
  return (
    merged.merged_commit_sha ??
    merged.merge_commit_sha ??
    merged.squash_commit_sha ??
    merged.sha ??
    ''
  );
}

/** Transient values of `detailed_merge_status`. */
export const CHECKING = [
  'preparing',
  'unchecked',
  'checking',
  'approvals_syncing',
];

function conflictOf(response: GitlabRequest): PullRequest['conflict'] {
  const { detailed_merge_status: status = '', has_conflicts } = response;
  if (CHECKING.includes(status)) {
    return 'checking';
  }
  return has_conflicts || status === 'conflict' ? 'confirmed' : undefined;
}

/** Converts a merge request to the provider-independent type. */
export function toPullRequest(response: GitlabRequest): PullRequest {
  const { state } = response;
  return {
    id: String(response.id),
    number: response.iid,
    url: response.web_url,
    // `locked` means that a merge is in progress, which may still fail.
    state: state === 'opened' || state === 'locked' ? 'open' : state,
    title: response.title,
    body: response.description ?? '',
    sourceBranch: response.source_branch,
    targetBranch: response.target_branch,
    head: response.sha ?? '',
    conflict: conflictOf(response),
    draft: response.draft || undefined,
    ...(state === 'merged' && {
      mergeCommit: mergeCommitOf(response),
      mergedAt: response.merged_at ?? undefined,
      mergedBy: response.merge_user?.username,
    }),
  };
}
