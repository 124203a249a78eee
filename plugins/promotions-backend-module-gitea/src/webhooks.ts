import { AuthenticationError, InputError } from '@backstage/errors';
import { EventsService } from '@backstage/plugin-events-node';
import {
  ForgeEvent,
  ForgeProvider,
} from '@promotions/backstage-plugin-promotions-node';
import { isSignedWith } from '@promotions/backstage-plugin-promotions-node/internal';
import express, { Router } from 'express';
import PromiseRouter from 'express-promise-router';
import { z } from 'zod';

export const WEBHOOK_PATH = '/gitea/webhook';
export const SECRETS_KEY = 'promotions.gitea.webhookSecrets';

/** The fields that are published. Parsing drops all others. */
const payloadSchema = z.object({
  repository: z.object({ html_url: z.url().max(1_000) }),
  pull_request: z.object({ number: z.int() }).optional(),
  sha: z.string().max(64).optional(),
});

/** Topics by the `X-Gitea-Event` header, which Forgejo also sends. */
const TOPICS = new Map([
  ['push', 'gitea.push'],
  ['pull_request', 'gitea.pull_request'],
  ['pull_request_approved', 'gitea.pull_request'],
  ['pull_request_rejected', 'gitea.pull_request'],
  ['status', 'gitea.status'],
]);

/** Parses the events that the webhook route publishes. */
export const webhooks: NonNullable<ForgeProvider['webhooks']> = {
  topics: [...new Set(TOPICS.values())],
  read({ topic, eventPayload }): ForgeEvent | undefined {
    const payload = payloadSchema.safeParse(eventPayload).data;
    if (!payload) {
      return undefined;
    }
    const { pull_request: request, sha } = payload;
    const repository = payload.repository.html_url;
    switch (topic) {
      case 'gitea.push':
        return { kind: 'push', repository };
      case 'gitea.pull_request':
        return request && { kind: 'request', repository, ...request };
      default:
        return sha ? { kind: 'status', repository, commit: sha } : undefined;
    }
  },
};

/**
 * Verifies webhooks and publishes them to the events service. Backstage has no
 * events module for Gitea that would do so.
 */
export function createWebhookRouter(
  secrets: string[],
  events: Pick<EventsService, 'publish'>,
): Router {
  const router = PromiseRouter();
  router.post(
    WEBHOOK_PATH,
    express.raw({ type: () => true, limit: '5mb' }),
    async (request, response) => {
      const body = Buffer.isBuffer(request.body)
        ? request.body
        : Buffer.alloc(0);
      if (!isSignedWith(secrets, request.get('x-hub-signature-256'), body)) {
        throw new AuthenticationError(
          `Invalid signature. Set the secret of the webhook to one of ${SECRETS_KEY}.`,
        );
      }
      const topic = TOPICS.get(request.get('x-gitea-event') ?? '');
      if (topic) {
        await events.publish({ topic, eventPayload: parsePayload(body) });
      }
      response.status(202).end();
    },
  );
  return router;
}

function parsePayload(body: Buffer) {
  try {
    return payloadSchema.parse(JSON.parse(body.toString()));
  } catch {
    throw new InputError(
      'The body is not a Gitea event. Set the content type of the webhook to application/json.',
    );
  }
}
