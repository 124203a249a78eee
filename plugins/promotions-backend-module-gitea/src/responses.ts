import { PullRequest } from '@promotions/backstage-plugin-promotions-node';
import { z } from 'zod';

/* Schemas of the REST API responses. Gitea sends an empty list as null. */

export const listOf = <T>(item: z.ZodType<T>) =>
  z
    .array(item)
    .nullable()
    .transform(items => items ?? []);

// `label` is the branch name. `ref` changes when the branch is deleted.
const branch = z.object({
  label: z.string(),
  sha: z.string(),
  repo_id: z.number(),
});

export const pullSchema = z.object({
  id: z.number(),
  number: z.number(),
  html_url: z.string(),
  state: z.enum(['open', 'closed']),
  title: z.string(),
  body: z.string().nullish(),
  draft: z.boolean().optional(),
  mergeable: z.boolean(),
  merged: z.boolean(),
  merged_at: z.string().nullish(),
  merged_by: z.object({ login: z.string() }).nullish(),
  merge_base: z.string(),
  merge_commit_sha: z.string().nullish(),
  head: branch,
  base: branch,
});

export const refsSchema = listOf(
  z.object({ ref: z.string(), object: z.object({ sha: z.string() }) }),
);

export type GiteaPull = z.infer<typeof pullSchema>;

/**
 * The title prefix that marks a pull request as a draft, unless the server configures
 * other prefixes.
 */
export const DRAFT_PREFIX = 'WIP: ';

/** A draft is never mergeable, and an up-to-date branch cannot conflict. */
function mayConflict({ state, mergeable, draft, ...pull }: GiteaPull): boolean {
  return (
    state === 'open' &&
    !mergeable &&
    !draft &&
    pull.merge_base !== pull.base.sha
  );
}

/** Converts a Gitea pull request to the provider-independent type. */
export function toPullRequest(pull: GiteaPull): PullRequest {
  const { number, title, head, base, merged } = pull;
  return {
    id: String(pull.id),
    number,
    url: pull.html_url,
    state: merged ? 'merged' : pull.state,
    title,
    body: pull.body ?? '',
    sourceBranch: head.label,
    targetBranch: base.label,
    head: head.sha,
    mergedAt: pull.merged_at ?? undefined,
    mergedBy: pull.merged_by?.login,
    draft: pull.draft || title.startsWith(DRAFT_PREFIX) || undefined,
    ...(mayConflict(pull) && { conflict: 'suspected' }),
    ...(merged &&
      pull.merge_commit_sha && { mergeCommit: pull.merge_commit_sha }),
  };
}
