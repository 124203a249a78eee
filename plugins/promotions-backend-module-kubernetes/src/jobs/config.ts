import { durationField } from '@promotions/backstage-plugin-promotions-node';
import { z } from 'zod';
import { objectName, locationFields } from '../cluster';

const text = z
  .union([z.string().max(100_000), z.number(), z.boolean()])
  .transform(String);
const words = z.array(text).min(1).max(200).optional();
const quantity = (example: string) =>
  text
    .refine(
      value => /^\d+(\.\d+)?(m|k|Ki|[MGT]i?)?$/.test(value),
      `must be a quantity such as \`${example}\``,
    )
    .optional();

const labelKey = z
  .string()
  .regex(
    /^([a-z0-9.-]{1,253}\/)?[A-Za-z0-9]([\w.-]{0,61}[A-Za-z0-9])?$/,
    'must be a key such as `pool` or `kubernetes.io/arch`',
  );
const labelValue = text.refine(
  value => /^([A-Za-z0-9]([\w.-]{0,61}[A-Za-z0-9])?)?$/.test(value),
  'must be up to 63 letters and digits, with `-`, `_` or `.` between them',
);

const annotationValue = text.refine(
  value => value.length <= 4000,
  'must be up to 4,000 characters',
);

/** Keys by which Promotions and the Job controller identify their pods. */
const OWNED_KEY =
  /^(app\.kubernetes\.io\/managed-by|job-name|controller-uid|(batch\.kubernetes\.io|promotions)\/.*)$/;
/** Annotations that replace the AppArmor or seccomp profile. */
const PROFILE_KEY = /\b(apparmor|seccomp)\.security\.\w+\.kubernetes\.io\//;

const podMetadata = (value: typeof labelValue) =>
  z
    .record(labelKey, value)
    .refine(all => Object.keys(all).length <= 20, 'must have up to 20 keys')
    .superRefine((all, context) => {
      for (const key of Object.keys(all)) {
        if (OWNED_KEY.test(key) || PROFILE_KEY.test(key)) {
          context.addIssue({
            code: 'custom',
            path: [key],
            message: `\`${key}\` is reserved: it identifies the pod or sets its security profile. Remove it.`,
          });
        }
      }
    })
    .default({});

const toleration = z
  .strictObject({
    // Without a key it would tolerate every taint.
    key: labelKey.describe('Key of the taint.'),
    operator: z
      .enum(['Equal', 'Exists'])
      .optional()
      .describe('`Exists` tolerates any value. Default: `Equal`.'),
    value: labelValue.optional().describe('Value of the taint.'),
    effect: z
      .enum(['NoSchedule', 'PreferNoSchedule', 'NoExecute'])
      .optional()
      .describe('Effect of the taint. Default: any.'),
  })
  .refine(
    ({ operator, value }) => operator !== 'Exists' || !value,
    'must have no `value` with `Exists`',
  );

const volume = z
  .strictObject({
    mountPath: z
      .string()
      .max(1000)
      .regex(/^\/[^:]+$/, 'must be an absolute path such as `/data`')
      .describe('Mount path in the container.'),
    configMap: objectName
      .optional()
      .describe('ConfigMap whose keys become files.'),
    secret: objectName.optional().describe('Secret whose keys become files.'),
    emptyDir: z
      .strictObject({
        medium: z.literal('Memory').optional().describe('Default: the disk.'),
        sizeLimit: quantity('1Gi').describe('Maximum size.'),
      })
      .optional()
      .describe('An empty, writable directory.'),
  })
  .refine(
    ({ configMap, secret, emptyDir }) =>
      [configMap, secret, emptyDir].filter(Boolean).length === 1,
    'must have exactly one of `configMap`, `secret` and `emptyDir`',
  );

/**
 * Deliberately not a full manifest, so that a Job cannot reach the node or
 * other workloads.
 */
export const jobConfig = z.strictObject({
  ...locationFields,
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
              'Variable names may contain only letters, digits and `_`. TRACEPARENT, TRACESTATE and PROMOTIONS_… are reserved.',
          });
        }
      }
    })
    .default({})
    .describe(
      'Environment variables. The only field that may contain secrets.',
    ),
  envFromSecrets: z
    .array(objectName)
    .max(20)
    .default([])
    .describe('Secrets of the namespace whose keys become variables.'),
  serviceAccount: objectName
    .optional()
    .describe('Service account whose token the container gets.'),
  user: z
    .union(
      [
        z
          .int()
          .min(1, 'must not be root. Use another ID, such as 1000')
          .max(2 ** 31 - 1),
        z.literal('auto'),
      ],
      'must be a user ID such as 1000, or `auto`',
    )
    .default(65532)
    .describe(
      'ID of the user that runs the container. With `auto`, the cluster or the image chooses a non-root user.',
    ),
  podLabels: podMetadata(labelValue).describe('Labels of the pod.'),
  podAnnotations: podMetadata(annotationValue).describe(
    'Annotations of the pod.',
  ),
  cpu: quantity('500m').describe('CPU request and limit.'),
  memory: quantity('256Mi').describe('Memory request and limit.'),
  nodeSelector: z
    .record(labelKey, labelValue)
    .default({})
    .describe('Labels that the node must have.'),
  tolerations: z
    .array(toleration)
    .max(20)
    .default([])
    .describe('Taints that the node may have.'),
  volumes: z
    .array(volume)
    .max(20)
    .refine(
      all => new Set(all.map(({ mountPath }) => mountPath)).size === all.length,
      'must each have a unique `mountPath`',
    )
    .default([])
    .describe('ConfigMaps, Secrets and empty directories to mount.'),
  ttl: durationField(
    "How long a finished Job is retained; never less than the step's timeout.",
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
  /** How far the log of each pod has been read while the step runs. */
  logged: z.record(z.string(), z.string()).optional(),
});

export type JobOutput = z.output<typeof jobOutput>;
