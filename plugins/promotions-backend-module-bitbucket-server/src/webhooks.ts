import { ForgeProvider } from '@promotions/backstage-plugin-promotions-node';
import {
  bitbucketServerCloneUrl,
  bitbucketServerPageUrl,
} from '@promotions/backstage-plugin-promotions-node/internal';
import { z } from 'zod';

const EVENT_KEYS = [
  'repo:refs_changed',
  'pr:from_ref_updated',
  'pr:modified',
  'pr:reviewer:approved',
  'pr:merged',
  'pr:declined',
];

const repositorySchema = z.object({
  slug: z.string(),
  project: z.object({ key: z.string() }),
});

const eventSchema = z.object({
  repository: repositorySchema.optional(),
  pullRequest: z
    .object({ id: z.int(), toRef: z.object({ repository: repositorySchema }) })
    .optional(),
});

/**
 * Parses the webhooks that Backstage's events module publishes. They may have
 * no URL, so each applies to all instances.
 */
export function createWebhooks(
  baseUrls: string[],
): NonNullable<ForgeProvider['webhooks']> {
  return {
    topics: EVENT_KEYS.map(key => `bitbucketServer.${key}`),
    read({ eventPayload }) {
      const event = eventSchema.safeParse(eventPayload).data;
      const source = event?.pullRequest?.toRef.repository ?? event?.repository;
      if (!source || baseUrls.length === 0) {
        return undefined;
      }
      // Report both URLs of the repository: pipeline documents use its clone URL, and
      // pull requests use its web URL.
      const [repository, ...aliases] = baseUrls
        .map(url =>
          bitbucketServerPageUrl(url, source.project.key, source.slug),
        )
        .flatMap(page => [bitbucketServerCloneUrl(page), page]);
      const number = event?.pullRequest?.id;
      return number === undefined
        ? { kind: 'push', repository, aliases }
        : { kind: 'request', repository, aliases, number };
    },
  };
}
