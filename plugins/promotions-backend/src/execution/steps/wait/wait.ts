import { formatDuration } from '@promotions/backstage-plugin-promotions-common';
import { instantName } from '@promotions/backstage-plugin-promotions-common/internal';
import {
  createStepRunner,
  durationField,
} from '@promotions/backstage-plugin-promotions-node';
import { z } from 'zod';

const MIN_DURATION_MS = 1_000;
/** One year. A longer wait is probably a mistake in the unit. */
const MAX_DURATION_MS = 365 * 24 * 60 * 60 * 1000;

const config = z
  .strictObject({
    duration: durationField(
      'How long to wait, measured from the first start of the step.',
      {
        shortest: MIN_DURATION_MS,
        longest: MAX_DURATION_MS,
      },
    ).optional(),
    until: z.iso
      .datetime({
        offset: true,
        message: 'must be a time such as 2026-09-01T12:00:00Z',
      })
      .optional()
      .describe(
        'Time to wait until, in ISO 8601. Use either `until` or `duration`',
      ),
  })
  .refine(
    ({ duration, until }) => (duration === undefined) !== (until === undefined),
    { message: 'Specify either `duration` or `until`.' },
  );

/**
 * `wait`: measures from the first start of the step, so that polls and worker
 * changes do not extend the wait.
 */
export const waitRunner = createStepRunner({
  uses: 'wait',
  description: 'Waits for a duration or until a given time',
  passive: true,
  secretFields: [],
  schema: {
    config,
    output: z.object({
      until: z.string().describe('End of the wait, in ISO 8601'),
    }),
  },
  // An equal duration is also invalid, because the timeout is checked first.
  problems: ({ duration }, { timeout }) =>
    duration !== undefined && timeout !== undefined && duration >= timeout
      ? [
          {
            path: ['duration'],
            message: `The step times out after ${formatDuration(
              timeout,
            )}, so it cannot wait for ${formatDuration(
              duration,
            )}. Shorten the wait, or raise the timeout.`,
          },
        ]
      : [],
  async run({ config: { duration, until }, startedAt, now }) {
    const end =
      until === undefined
        ? Date.parse(startedAt) + (duration ?? 0)
        : Date.parse(until);
    const remainingMs = end - now().getTime();
    const instant = new Date(end).toISOString();
    return remainingMs > 0
      ? {
          status: 'Running',
          message: `Waiting until ${instantName(instant)}.`,
          waitingFor: 'time',
          retryAfterMs: remainingMs,
        }
      : {
          status: 'Succeeded',
          message: `Waited until ${instantName(instant)}.`,
          output: { until: instant },
        };
  },
});
