import { durationField } from '@promotions/backstage-plugin-promotions-node';
import { z } from 'zod';
import { objectName, placeFields } from '../cluster';

const text = z
  .union([z.string().max(100_000), z.number(), z.boolean()])
  .transform(String);
const words = z.array(text).min(1).max(200).optional();
const quantity = (example: string) =>
  text
    .refine(
      value => /^\d+(\.\d+)?(m|k|Ki|[MGT]i?)?$/.test(value),
      `must be an amount such as \`${example}\``,
    )
    .optional();

/** No manifest: what cannot be written cannot reach the node or other workloads. */
export const jobConfig = z.strictObject({
  ...placeFields,
  image: z.string().trim().min(1).max(1000).describe('Image of the container.'),
  command: words.describe('Replaces the entrypoint of the image.'),
  args: words.describe('Arguments of the command.'),
  env: z
    .record(z.string(), text)
    .superRefine((env, context) => {
      for (const name of Object.keys(env)) {
        if (!/^(?!PROMOTIONS_|TRACE(PARENT|STATE)$)[A-Za-z_]\w*$/.test(name)) {
          context.addIssue({
            code: 'custom',
            path: [name],
            message:
              'Name variables with letters, digits and `_`. TRACEPARENT, TRACESTATE and PROMOTIONS_… are set by the step.',
          });
        }
      }
    })
    .default({})
    .describe('Environment variables. Only they may hold secrets.'),
  envFromSecrets: z
    .array(objectName)
    .max(20)
    .default([])
    .describe('Secrets of the namespace whose keys become variables.'),
  serviceAccount: objectName
    .optional()
    .describe('Service account whose token the container gets.'),
  user: z
    .int()
    .min(1, 'must not be root. Write another id, such as 1000')
    .max(2 ** 31 - 1)
    .default(65532)
    .describe('Id of the user that runs the container.'),
  cpu: quantity('500m').describe('Request and limit of CPU.'),
  memory: quantity('256Mi').describe('Request and limit of memory.'),
  ttl: durationField(
    'How long a finished Job stays; at least as long as the timeout of the step.',
    { shortest: 1000, longest: 30 * 86_400_000 },
  ).prefault('1h'),
});

export type JobConfig = z.output<typeof jobConfig>;

export const jobOutput = z.object({
  job: z.string().describe('Name of the Job.'),
  result: z
    .string()
    .optional()
    .describe('What the container wrote to /dev/termination-log.'),
  logged: z
    .record(z.string(), z.string())
    .optional()
    .describe('While it runs: how far the log of each pod was read.'),
});

export type JobOutput = z.output<typeof jobOutput>;
