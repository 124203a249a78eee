import { AuditorService } from '@backstage/backend-plugin-api';
import {
  AuthenticationError,
  ServiceUnavailableError,
} from '@backstage/errors';
import { operations } from '@promotions/backstage-plugin-promotions-common/internal';
import {
  isSignedWith,
  isToken,
} from '@promotions/backstage-plugin-promotions-node/internal';
import express, { Request, Response, Router } from 'express';
import PromiseRouter from 'express-promise-router';
import { EventRefusedError } from '../../../integrations/events/errors';
import { EventReceiver } from '../../../integrations/events/EventReceiver';
import { RateLimit } from '../../../lib/RateLimit';
import {
  EventSenders,
  ConfiguredSender,
} from '../../../integrations/events/Sender';
import { audited } from '../../../lib/audit';
import { expressPath } from '../expressPath';

/** Value of the Retry-After header when an event cannot be stored. */
const RETRY_AFTER_SECONDS = 1;

export interface EventRouterOptions {
  senders: EventSenders;
  receiver: EventReceiver;
  auditor: AuditorService;
  now: () => Date;
}

/**
 * Creates the route for signed deployment events. It needs the raw body to
 * verify the signature, so mount it before any JSON parser.
 */
export function createEventRouter(options: EventRouterOptions): Router {
  const { auditor, now, receiver } = options;
  const failures = new RateLimit({ ...receiver.failureLimit, now });
  const router = PromiseRouter();

  router.post(
    expressPath(operations.receiveDeploymentEvent),
    express.raw({
      type: () => true,
      limit: receiver.bodyBytes,
      // The signature covers the bytes as they were sent.
      inflate: false,
    }),
    async (request, response) => {
      const body = Buffer.isBuffer(request.body)
        ? request.body
        : Buffer.alloc(0);
      const sender = authenticate(options.senders, request, body);
      if (sender === undefined) {
        receiver.refused();
        // Use the socket address, because headers can be spoofed.
        const address = request.socket.remoteAddress ?? 'unknown';
        throwIfRateLimited(failures.take(address), response);
        await audited(
          auditor,
          {
            eventId: 'receive-deployment-event',
            severityLevel: 'low',
            meta: { address },
          },
          () => {
            throw new AuthenticationError(
              'Missing or invalid signature. X-Signature must be sha256=, sha384= or sha512=, followed by the hex HMAC of the exact body, computed with a secret of the sender named in X-Promotions-Sender. If the sender has `auth: token`, send Authorization: Bearer with the secret instead.',
            );
          },
        );
        return;
      }
      throwIfRateLimited(receiver.admit(sender), response);
      const { status, message } = await receive(
        receiver,
        sender,
        body,
        response,
      );
      response.status(status).json({ message });
    },
  );
  return router;
}

async function receive(
  receiver: EventReceiver,
  sender: ConfiguredSender,
  body: Buffer,
  response: Response,
) {
  try {
    return await receiver.receive(sender, body);
  } catch (error) {
    if (error instanceof ServiceUnavailableError) {
      response.setHeader('Retry-After', String(RETRY_AFTER_SECONDS));
    }
    throw error;
  }
}

/** Returns the sender if its signature or token is valid. */
function authenticate(
  senders: EventSenders,
  request: Request,
  body: Buffer,
): ConfiguredSender | undefined {
  const sender = senders.get(request.get('x-promotions-sender') ?? '');
  const isValid =
    sender?.auth === 'token'
      ? isToken(sender.secrets, request.get('authorization'))
      : isSignedWith(sender?.secrets ?? [], request.get('x-signature'), body);
  return isValid ? sender : undefined;
}

/** @throws EventRefusedError with status 429 */
function throwIfRateLimited(waitSeconds: number, response: Response): void {
  if (waitSeconds > 0) {
    response.setHeader('Retry-After', String(waitSeconds));
    throw new EventRefusedError(
      `Too many events. Try again in ${waitSeconds} s.`,
      429,
    );
  }
}
