import {
  createStepRunner,
  TerminalError,
} from '@promotions/backstage-plugin-promotions-node';
import { z } from 'zod';
import { recordStepMessage } from '../../../engine/commands/stepEffects';
import { TOPIC_HELP, TOPIC_PATTERN } from '../../../outbound/topics';
import { StepServices } from '../services';
import { actingStep, subjectFreight } from '../subject';

/** Maximum size of the payload as JSON. Every subscriber receives it. */
const MAX_PAYLOAD_BYTES = 16 * 1024;

const config = z.strictObject({
  topic: z
    .string()
    .regex(TOPIC_PATTERN, TOPIC_HELP)
    .describe('Topic to publish to. Must be listed in a grant'),
  payload: z
    .record(z.string(), z.json())
    .default({})
    .describe('Event payload, at most 16 KiB as JSON'),
  idKey: z
    .string()
    .regex(
      /^[A-Za-z][\w-]{0,63}$/,
      'Use a letter, followed by up to 63 letters, digits, `_` or `-`.',
    )
    .optional()
    .describe("Key under which the event's ID is added to the payload"),
});

/**
 * `publish-event`: queues an event in the outbox. It is delivered at least
 * once, always with the same ID.
 */
export function publishEventRunner({ access, topicRefusal }: StepServices) {
  return createStepRunner({
    uses: 'publish-event',
    description:
      'Publishes an event to a granted topic of the Backstage events service',
    writes: () => 'resources',
    secretFields: [],
    schema: {
      config,
      output: z.object({ topic: z.string().describe('Topic of the event') }),
    },
    needs: ({ topic }) => ({ topics: [topic] }),
    async run(context) {
      const { topic, payload, idKey } = context.config;
      const { entity, pipeline, stage, task } = context;
      const refusal = await topicRefusal(
        entity,
        { pipeline, planned: stage, readOnly: task?.readOnly },
        topic,
      );
      if (refusal !== undefined) {
        throw new TerminalError(refusal);
      }
      if (idKey && Object.hasOwn(payload, idKey)) {
        throw new TerminalError(
          `The payload already has the key \`${idKey}\`. Remove it, or choose another \`idKey\`.`,
        );
      }
      const json = JSON.stringify(payload);
      if (Buffer.byteLength(json) > MAX_PAYLOAD_BYTES) {
        throw new TerminalError(
          `The payload exceeds ${
            MAX_PAYLOAD_BYTES / 1024
          } KiB. Reduce its size.`,
        );
      }
      await context.beforeEffect();
      const [freight] = subjectFreight(context);
      await recordStepMessage(access, actingStep(context, freight?.id ?? ''), {
        kind: 'step.published',
        message: `A step in ${context.stage.name} published to the topic ${topic}.`,
        data: { topic, payload: json, ...(idKey && { idKey }) },
      });
      return {
        status: 'Succeeded',
        message: `Published to ${topic}.`,
        output: { topic },
      };
    },
  });
}
