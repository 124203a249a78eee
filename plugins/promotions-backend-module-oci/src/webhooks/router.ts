import { AuthenticationError, InputError } from '@backstage/errors';
import { PromotionsExtensionPoint } from '@promotions/backstage-plugin-promotions-node';
import { parseJson } from '@promotions/backstage-plugin-promotions-node/internal';
import express, { Router } from 'express';
import PromiseRouter from 'express-promise-router';
import { isAuthentic } from './authentication';
import { matchesSubscription, pushedIn } from './pushes';

export const WEBHOOK_PATH = '/registries/webhook';

/**
 * A webhook only triggers a poll of the registry. Its payload is not stored.
 */
export function createWebhookRouter(
  secrets: string[],
  promotions: Pick<PromotionsExtensionPoint, 'discoverNow'>,
): Router {
  const router = PromiseRouter();
  router.post(
    WEBHOOK_PATH,
    express.raw({ type: () => true, limit: '1mb' }),
    async (request, response) => {
      const body = Buffer.isBuffer(request.body)
        ? request.body
        : Buffer.alloc(0);
      if (!isAuthentic(request, body, secrets)) {
        throw new AuthenticationError(
          'Send one of promotions.oci.webhookSecrets, or sign the body with it.',
        );
      }
      const event = parseJson(body.toString());
      if (event === undefined) {
        throw new InputError(
          'The body is not JSON. Set the content type of the webhook to application/json.',
        );
      }
      const pushed = pushedIn(event);
      if (pushed.length > 0) {
        await promotions.discoverNow?.(subscription =>
          matchesSubscription(pushed, subscription),
        );
      }
      // Acknowledge other events too: a registry retries a rejected event and
      // delays the rest.
      response.json({ pushed });
    },
  );
  return router;
}
