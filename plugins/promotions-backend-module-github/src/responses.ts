import { PullRequest } from '@promotions/backstage-plugin-promotions-node';
import { z } from 'zod';

/* Schemas of the REST API responses. Unknown fields are ignored. */

const id = z.union([z.number(), z.bigint()]).transform(Number);

const branch = z.object({ ref: z.string(), sha: z.string() });

/** A pull request in a list response. */
export const listedSchema = z.object({
  node_id: z.string(),
  number: z.number(),
  html_url: z.string(),
  state: z.string(),
  title: z.string(),
  body: z.string().nullish(),
  draft: z.boolean().optional(),
  merged_at: z.string().nullish(),
  /** Not included in list responses. */
  merged_by: z.object({ login: z.string() }).nullish(),
  merge_commit_sha: z.string().nullish(),
  head: branch,
  base: branch,
});

/** A single pull request, including its mergeability. */
export const pullRequestSchema = listedSchema.extend({
  merged: z.boolean(),
  mergeable: z.boolean().nullable(),
  mergeable_state: z.string(),
  updated_at: z.string().optional(),
  auto_merge: z.object({ merge_method: z.string() }).nullish(),
});

export const listSchema = z.array(listedSchema);

export const reviewsSchema = z.array(
  z.object({
    state: z.string(),
    user: z
      .object({ login: z.string(), type: z.string().optional() })
      .nullable(),
  }),
);

/** `permission` is the base role: `triage` is `read`, and `maintain` is `write`. */
export const permissionSchema = z.object({ permission: z.string() });

export const mergedSchema = z.object({ sha: z.string(), merged: z.boolean() });

export const checkRunsSchema = z.object({
  check_runs: z.array(
    z.object({
      id: id.optional(),
      app: z.object({ id, slug: z.string().optional() }).nullish(),
      check_suite: z.object({ id }).nullish(),
      head_sha: z.string().optional(),
      name: z.string(),
      status: z.string(),
      conclusion: z.string().nullable(),
      html_url: z.string().nullish(),
    }),
  ),
});

export const workflowRunsSchema = z.object({
  workflow_runs: z.array(
    z.object({
      id,
      node_id: z.string().optional(),
      check_suite_id: id.optional(),
      workflow_id: id,
      event: z.string(),
      status: z.string().nullable(),
      conclusion: z.string().nullish(),
      path: z.string().optional(),
      workflow_url: z.string().optional(),
    }),
  ),
});

/** The settings are returned only to credentials with write access. */
export const repositorySchema = z.object({
  allow_merge_commit: z.boolean().optional(),
  allow_squash_merge: z.boolean().optional(),
  allow_rebase_merge: z.boolean().optional(),
});

export const issueEventsSchema = z.array(
  z.object({ event: z.string(), created_at: z.string() }),
);

export const combinedStatusSchema = z.object({
  statuses: z.array(
    z.object({
      context: z.string(),
      state: z.string(),
      target_url: z.string().nullish(),
    }),
  ),
});

/** A branch with its classic protection rules. */
export const branchSchema = z.object({
  protection: z
    .object({
      enabled: z.boolean().optional(),
      required_status_checks: z
        .object({ contexts: z.array(z.string()) })
        .optional(),
    })
    .optional(),
});

/** The ruleset rules that apply to a branch. */
export const branchRulesSchema = z.array(
  z.object({
    type: z.string(),
    ruleset_id: id.optional(),
    parameters: z
      .object({
        required_status_checks: z.array(
          z.object({ context: z.string(), integration_id: id.nullish() }),
        ),
        allowed_merge_methods: z.array(z.string()),
        required_approving_review_count: z.number(),
        require_code_owner_review: z.boolean(),
        required_reviewers: z.array(z.unknown()),
        require_last_push_approval: z.boolean(),
        required_review_thread_resolution: z.boolean(),
        workflows: z.array(z.object({ path: z.string(), repository_id: id })),
        code_scanning_tools: z.array(
          z.object({
            tool: z.string(),
            alerts_threshold: z.string(),
            security_alerts_threshold: z.string(),
          }),
        ),
        required_deployment_environments: z.array(z.string()),
        negate: z.boolean(),
        operator: z.string(),
        pattern: z.string(),
      })
      .partial()
      .optional()
      // Ignore parameters that do not parse: a new rule type may use one of these names
      // for a value of another type.
      .catch(undefined),
  }),
);

export const alertsSchema = z.array(
  z.object({
    rule: z.object({
      severity: z.string().nullish(),
      security_severity_level: z.string().nullish(),
    }),
    most_recent_instance: z.object({
      location: z.object({ path: z.string().optional() }).optional(),
    }),
  }),
);

export const changedFilesSchema = z.array(z.object({ filename: z.string() }));

export const deploymentSchema = z.object({ id, payload: z.unknown() });

export const deploymentStatusSchema = z.object({ id, state: z.string() });

const object = z.object({ sha: z.string() });

const verification = z.object({ verified: z.boolean(), reason: z.string() });

export const commitsSchema = z.array(
  object.extend({
    parents: z.array(object),
    commit: z.object({
      message: z.string(),
      tree: object,
      verification: verification.optional(),
    }),
  }),
);

export const createdCommitSchema = object.extend({ verification });

export const repositoryIdentitySchema = z.object({
  node_id: z.string(),
  default_branch: z.string(),
});

export const rulesetSchema = z.object({
  current_user_can_bypass: z.string().optional(),
});

export const errorSchema = z.object({
  message: z.string().optional(),
  errors: z
    .array(
      z.union([
        z.string(),
        z.object({
          message: z.string().nullish(),
          field: z.string().nullish(),
          code: z.string().nullish(),
        }),
      ]),
    )
    .optional()
    .catch(undefined),
});

export type BranchRule = z.infer<typeof branchRulesSchema>[number];
export type CheckRun = z.infer<typeof checkRunsSchema>['check_runs'][number];
export type ListedPullRequest = z.infer<typeof listedSchema>;
export type GithubPullRequest = z.infer<typeof pullRequestSchema>;

/** Converts a GitHub pull request to the provider-independent type. */
export function toPullRequest(response: ListedPullRequest): PullRequest {
  const { number, title, head, base } = response;
  const merged = Boolean(response.merged_at);
  const unmerged = response.state === 'open' ? 'open' : 'closed';
  return {
    id: response.node_id,
    number,
    url: response.html_url,
    state: merged ? 'merged' : unmerged,
    title,
    body: response.body ?? '',
    sourceBranch: head.ref,
    targetBranch: base.ref,
    head: head.sha,
    mergedAt: response.merged_at ?? undefined,
    mergedBy: response.merged_by?.login,
    draft: response.draft || undefined,
    // Before the merge, this is only a test merge commit.
    ...(merged &&
      response.merge_commit_sha && { mergeCommit: response.merge_commit_sha }),
  };
}
