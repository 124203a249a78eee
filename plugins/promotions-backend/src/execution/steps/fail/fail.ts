import { createStepRunner } from '@promotions/backstage-plugin-promotions-node';
import { z } from 'zod';

/** `fail`: fails the promotion or task without retrying. */
export const failRunner = createStepRunner({
  uses: 'fail',
  description: 'Fails the promotion or task, usually in combination with `if`',
  secretFields: [],
  schema: {
    config: z.strictObject({
      message: z.string().optional().describe('Failure message'),
    }),
  },
  preview: true,
  async run({ config }) {
    return {
      status: 'Failed',
      message: config.message ?? 'Failed by a `fail` step.',
      terminal: true,
    };
  },
});
