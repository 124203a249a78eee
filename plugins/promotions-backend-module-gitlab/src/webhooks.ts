import { ForgeProvider } from '@promotions/backstage-plugin-promotions-node';
import { z } from 'zod';

const project = z.object({ web_url: z.string() });

const eventSchema = z.discriminatedUnion('object_kind', [
  z.object({ object_kind: z.enum(['push', 'tag_push']), project }),
  z.object({
    object_kind: z.literal('merge_request'),
    project,
    object_attributes: z.object({ iid: z.int() }),
  }),
  z.object({
    object_kind: z.literal('pipeline'),
    project,
    object_attributes: z.object({ sha: z.string() }),
  }),
  z.object({
    object_kind: z.literal('build'),
    // Older versions send no `project` for a job.
    repository: z.object({ homepage: z.string() }),
    sha: z.string(),
  }),
]);

export const webhooks: NonNullable<ForgeProvider['webhooks']> = {
  // Use the root topic: Backstage's router may derive subtopics from
  // `event_name`, which pipeline events lack.
  topics: ['gitlab'],
  read({ eventPayload }) {
    const event = eventSchema.safeParse(eventPayload).data;
    if (!event) {
      return undefined;
    }
    const repository =
      event.object_kind === 'build'
        ? event.repository.homepage
        : event.project.web_url;
    switch (event.object_kind) {
      case 'merge_request':
        return {
          repository,
          kind: 'request',
          number: event.object_attributes.iid,
        };
      case 'pipeline':
        return {
          repository,
          kind: 'status',
          commit: event.object_attributes.sha,
        };
      case 'build':
        return { repository, kind: 'status', commit: event.sha };
      default:
        return { repository, kind: 'push' };
    }
  },
};
