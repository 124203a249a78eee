import { ForgeProvider } from '@promotions/backstage-plugin-promotions-node';
import { azureRepository } from '@promotions/backstage-plugin-promotions-node/internal';
import { z } from 'zod';

const eventSchema = z.object({
  resource: z.object({
    repository: z.object({ remoteUrl: z.string() }),
    pullRequestId: z.int().optional(),
  }),
});

/** Parses the service hook events that Backstage's events module publishes. */
export const webhooks: NonNullable<ForgeProvider['webhooks']> = {
  topics: ['push', 'pullrequest.updated', 'pullrequest.merged'].map(
    type => `azureDevOps.git.${type}`,
  ),
  read({ eventPayload }) {
    const resource = eventSchema.safeParse(eventPayload).data?.resource;
    const parsed = resource && azureRepository(resource.repository.remoteUrl);
    if (!parsed) {
      return undefined;
    }
    const [repository, ...aliases] = parsed.urls;
    const number = resource.pullRequestId;
    return number === undefined
      ? { kind: 'push', repository, aliases }
      : { kind: 'request', repository, aliases, number };
  },
};
