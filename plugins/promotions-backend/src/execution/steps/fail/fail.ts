import { createStepRunner } from '@promotions/backstage-plugin-promotions-node';
import { z } from 'zod';

/** `fail`: ends the promotion as Failed, usually under a condition. */
export const failRunner = createStepRunner({
  uses: 'fail',
  description: 'Fails the promotion, usually with an `if`',
  secretFields: [],
  schema: {
    config: z.strictObject({
      message: z.string().optional().describe('Reason, in a sentence'),
    }),
  },
  preview: true,
  async run({ config }) {
    return {
      status: 'Failed',
      message: config.message ?? 'The pipeline requested this failure.',
      terminal: true,
    };
  },
});
