import { operations } from '@promotions/backstage-plugin-promotions-common/internal';
import { setTimeout as sleep } from 'node:timers/promises';
import { POLL_MS } from '../router/routes/logs';
import { defineAction } from './defineAction';
import { describeRelease, releaseSchema } from './release';
import { promotionId } from './schemas';

const DEFAULT_WAIT_SECONDS = 25;
/** MCP clients cancel a request after 60 seconds by default. */
const MAX_WAIT_SECONDS = 45;

export const waitForPromotionAction = defineAction({
  name: 'wait-for-promotion',
  title: 'Wait for a promotion',
  description:
    'Waits until a promotion has been deployed and verified, or has failed. If done is false, the release continues: read message for what it is waiting for, and call again. A failed release is a result, not an error.',
  attributes: { readOnly: true, destructive: false, idempotent: true },
  schema: {
    input: z =>
      z.object({
        promotion: promotionId(z),
        timeoutSeconds: z
          .number()
          .min(0)
          .max(MAX_WAIT_SECONDS)
          .optional()
          .describe(
            `Defaults to ${DEFAULT_WAIT_SECONDS}. 0 returns the current state`,
          ),
      }),
    output: releaseSchema,
  },
  run: async (input, api) => {
    const { timeoutSeconds = DEFAULT_WAIT_SECONDS } = input;
    const params = { promotionId: input.promotion };
    const deadline = performance.now() + timeoutSeconds * 1_000;
    for (;;) {
      const { body } = await api.call(operations.getPromotion, { params });
      const output = describeRelease(body);
      const remaining = deadline - performance.now();
      if (output.done || remaining <= 0) {
        return output;
      }
      await sleep(Math.min(POLL_MS, remaining));
    }
  },
});
