import { AuthService, DiscoveryService } from '@backstage/backend-plugin-api';
import { createTemplateAction } from '@backstage/plugin-scaffolder-node';
import {
  apiLimits,
  parseDuration,
  PromotionsClient,
} from '@promotions/backstage-plugin-promotions-common';
import { setTimeout as sleep } from 'node:timers/promises';

const DEFAULT_TIMEOUT = '30m';
/** Delay before retrying a failed request. */
const RETRY_DELAY_MS = 1_000;

/**
 * Waits for a promotion with the credentials of the user who runs the template.
 */
export function createWaitAction(options: {
  auth: Pick<AuthService, 'getPluginRequestToken'>;
  discovery: DiscoveryService;
}) {
  const { auth, discovery } = options;
  return createTemplateAction({
    id: 'promotions:wait',
    description:
      'Waits for a promotion to finish and streams its log. Fails if the promotion does not succeed.',
    schema: {
      input: {
        promotion: z =>
          z.string().describe('ID of the promotion, from promotions:promote'),
        timeout: z =>
          z
            .string()
            .optional()
            .describe(
              `How long to wait, such as 10m. The promotion continues after a timeout. Default: ${DEFAULT_TIMEOUT}`,
            ),
      },
      output: {
        phase: z => z.string(),
        message: z => z.string().optional(),
      },
    },
    async handler(ctx) {
      const { promotion: id, timeout = DEFAULT_TIMEOUT } = ctx.input;
      const deadline = Date.now() + parseDuration(timeout);
      const client = new PromotionsClient({
        discoveryApi: discovery,
        token: async () => {
          const { token } = await auth.getPluginRequestToken({
            onBehalfOf: await ctx.getInitiatorCredentials(),
            targetPluginId: 'promotions',
          });
          return token;
        },
      });
      let cursor: string | undefined;
      let ended = false;
      while (!ended) {
        ctx.signal?.throwIfAborted();
        const remainingSeconds = Math.ceil((deadline - Date.now()) / 1000);
        if (remainingSeconds <= 0) {
          throw new Error(
            `The promotion did not finish within ${timeout}. It is still in progress.`,
          );
        }
        // Long poll: returns when there is a new line or the promotion ends.
        const page = await client
          .getPromotionLog(id, {
            cursor,
            wait: Math.min(remainingSeconds, apiLimits.logWait),
          })
          .catch(rethrowClientError);
        if (!page) {
          await sleep(RETRY_DELAY_MS);
          continue;
        }
        for (const { level, message } of page.items) {
          ctx.logger[level](message);
        }
        cursor = page.cursor ?? cursor;
        ended = page.ended;
      }
      const { phase, message } = await client.getPromotion(id);
      ctx.output('phase', phase);
      ctx.output('message', message);
      if (phase !== 'Succeeded') {
        throw new Error(
          `The promotion ended as ${phase}.${message ? ` ${message}` : ''}`,
        );
      }
    },
  });
}

/** Ignores server and network errors, which do not end the promotion. */
function rethrowClientError(error: unknown): undefined {
  const { response } = error as { response?: { status: number } };
  if (response && response.status < 500) {
    throw error;
  }
}
