import { ResultCache } from '@promotions/backstage-plugin-promotions-node/internal';
import { z } from 'zod';
import { readBranch } from './checks';
import { GithubApi } from './GithubApi';
import { queryNode } from './graphql';
import { GithubPullRequest } from './responses';

const QUERY = `query ($id: ID!) {
  node(id: $id) { ... on PullRequest {
    reviewDecision
    baseRef { refUpdateRule { viewerCanPush requiresConversationResolution requiresSignatures } }
  } }
}`;

const onlyChecksSchema = z.object({
  node: z.object({
    reviewDecision: z.literal('APPROVED').nullable(),
    baseRef: z.object({
      refUpdateRule: z
        .object({
          viewerCanPush: z.literal(true),
          requiresConversationResolution: z.literal(false),
          requiresSignatures: z.literal(false),
        })
        .nullable(),
    }),
  }),
});

/** GraphQL has no conditional requests, so each one counts against the rate limit. */
const results = new ResultCache<boolean>({ ttlMs: 5 * 60_000 });

/**
 * Whether GitHub confirms that neither a review nor classic branch protection
 * needs a user. False if the credentials cannot read that.
 */
export function requiresOnlyChecks(
  api: GithubApi,
  pull: GithubPullRequest,
): Promise<boolean> {
  return results.get(JSON.stringify(pull), async () => {
    const { data, isComplete } = await queryNode(api, {
      query: QUERY,
      id: pull.node_id,
      subject: 'branch protection',
    });
    const { node } = onlyChecksSchema.safeParse(data).data ?? {};
    if (!isComplete || !node) {
      return false;
    }
    // `refUpdateRule` is null for an unprotected branch, but also for an
    // administrator's token on a protected one. The REST API distinguishes the two.
    return (
      node.baseRef.refUpdateRule !== null ||
      (await readBranch(api, pull.base.ref))?.protection?.enabled === false
    );
  });
}
