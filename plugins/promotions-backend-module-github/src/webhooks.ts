import {
  ForgeEvent,
  ForgeProvider,
} from '@promotions/backstage-plugin-promotions-node';
import { z } from 'zod';

const repositoryEvent = z.object({
  repository: z
    .object({ html_url: z.url().max(1_000) })
    .transform(item => item.html_url),
});

const request = repositoryEvent
  .extend({ pull_request: z.object({ number: z.int() }) })
  .transform(({ repository, pull_request: { number } }): ForgeEvent => ({
    kind: 'request',
    repository,
    number,
  }));

/** Payload schemas by topic of Backstage's GitHub events module. */
const EVENT_SCHEMAS: Record<string, z.ZodType<ForgeEvent> | undefined> = {
  'github.push': repositoryEvent.transform(({ repository }): ForgeEvent => ({
    kind: 'push',
    repository,
  })),
  'github.pull_request': request,
  'github.pull_request_review': request,
  'github.status': repositoryEvent
    .extend({ sha: z.string() })
    .transform(({ repository, sha }): ForgeEvent => ({
      kind: 'status',
      repository,
      commit: sha,
    })),
  'github.check_run': repositoryEvent
    .extend({ check_run: z.object({ head_sha: z.string() }) })
    .transform(({ repository, check_run: run }): ForgeEvent => ({
      kind: 'status',
      repository,
      commit: run.head_sha,
    })),
};

/** Parses GitHub webhook events. */
export const webhooks: NonNullable<ForgeProvider['webhooks']> = {
  topics: Object.keys(EVENT_SCHEMAS),
  read: ({ topic, eventPayload }) =>
    EVENT_SCHEMAS[topic]?.safeParse(eventPayload).data,
};
