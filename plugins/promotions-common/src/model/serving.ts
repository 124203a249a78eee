import { z } from 'zod';
import { heldVersionsFields, heldVersionsSchema } from './desiredState';
import { Fields, flag, text } from './fields';

const count = z.number().int().nonnegative();

const podGroupSchema = z.object({
  images: z.array(text),
  ready: count,
  total: count,
  isOld: flag.optional().describe('Set if a later template replaces them.'),
  hasNoTraffic: flag
    .optional()
    .describe('Set if a Rollout routes no traffic to them.'),
  reason: text
    .optional()
    .describe("Kubernetes' reason, if any of them fails to start or crashes."),
});

/** A Deployment, StatefulSet, DaemonSet or Rollout, as a condition source sees it. */
export const workloadSchema = z.object({
  owner: text.describe('Identifies the object that deploys or selects it.'),
  kind: text,
  name: text,
  images: z
    .array(text)
    .describe('Of its template. Without a `state`, of the last sync.'),
  state: z
    .enum(['rolledOut', 'idle', 'progressing', 'failed'])
    .optional()
    .describe('`idle`: it wants no pods. Absent if its pods are unknown.'),
  replicas: count
    .optional()
    .describe('The pods that it wants, while it is `progressing` or `failed`.'),
  pods: z
    .array(podGroupSchema)
    .optional()
    .describe(
      'By template, while it is `progressing` or `failed`. Omits terminating and finished pods.',
    ),
  cannotCreatePods: flag
    .optional()
    .describe('Set if a quota or an admission policy refuses its pods.'),
  retainsPods: z
    .enum(['onDelete', 'partition', 'flagger', 'unknown'])
    .optional()
    .describe(
      'Set while it keeps pods of an earlier template that no rollout replaces, with the cause.',
    ),
  outOfSync: z
    .enum(['behind', 'changed'])
    .optional()
    .describe(
      'Set if it differs from git. `behind`: git has a commit that was not synced.',
    ),
  isUncompared: flag
    .optional()
    .describe('Set if the source cannot say whether it differs from git.'),
  imagesInGit: z
    .array(text)
    .optional()
    .describe('While it differs from git, the images there, if known.'),
});

/** The reason of a health condition while `kubectl rollout pause` stops a rollout. */
export const DEPLOYMENT_PAUSED = 'Paused';

export type Workload = z.infer<typeof workloadSchema>;

/** The first that applies to a target is its agreement. */
export const AGREEMENTS = [
  'failed',
  'arriving',
  'notSynced',
  'idle',
  'settled',
] as const;

export type Agreement = (typeof AGREEMENTS)[number];

const agreement = z
  .enum(AGREEMENTS)
  .describe(
    '`failed`: the last version has failed. `arriving`: a release is under way. `notSynced`: git has another version. `idle`: scaled to zero.',
  );

const versionFields = {
  freight: text.optional(),
  value: heldVersionsFields.value,
};

/** One freight, or a value that matches none. */
export type OneVersion = Fields<typeof versionFields>;

const podsSchema = z.object({
  ...versionFields,
  ready: count
    .optional()
    .describe('Absent if a workload is rolled out, so that all are ready.'),
  total: count.optional(),
});

export type VersionPods = z.infer<typeof podsSchema>;

const targetVersionsSchema = z.object({
  target: text.optional().describe('Absent in a stage without targets.'),
  origin: text,
  agreement,
  promoted: text.optional().describe('What Promotions last released.'),
  inGit: heldVersionsSchema.optional().describe('Absent if unknown.'),
  given: heldVersionsSchema
    .optional()
    .describe(
      "What its workloads' templates name, or else what the deployment tool has applied.",
    ),
  serving: z
    .array(podsSchema)
    .optional()
    .describe(
      'The versions whose ready pods get traffic. Absent if the pods are unknown.',
    ),
  incoming: z
    .object({
      ...versionFields,
      workload: text.optional().describe('Such as `Deployment web`.'),
      ready: count.optional(),
      replicas: count.optional(),
      reason: podGroupSchema.shape.reason,
    })
    .optional()
    .describe('The version that has failed or is arriving.'),
  unread: text
    .optional()
    .describe(
      'Why some workloads or pods cannot be read, and how to change that.',
    ),
  isIdle: flag.optional().describe('Set if its workloads want no pods.'),
  isOutOfSync: flag.optional().describe('Set if a workload differs from git.'),
});

/** The four facts of one origin on one target, and their agreement. */
export type TargetVersions = z.infer<typeof targetVersionsSchema>;

export const servingSchema = z.object({
  freight: z
    .array(text)
    .describe(
      'Ids of the freight in the headline. An origin has several if its targets or workloads differ.',
    ),
  value: heldVersionsFields.value,
  source: z
    .enum(['serving', 'given', 'git', 'promoted'])
    .describe(
      'The least certain fact that the headline rests on. Only `serving` means that ready pods were seen.',
    ),
  targets: z
    .array(z.object({ name: text, ...heldVersionsFields }))
    .optional()
    .describe('The headline of each target. Present only if they differ.'),
  unconfirmed: flag
    .optional()
    .describe(
      'Set if a target that is not idle lists images, and none confirms its version.',
    ),
  agreement,
  given: heldVersionsSchema.describe(
    'What a promotion replaces: the given version, else the one in git, else the promoted one.',
  ),
  pods: z
    .array(podsSchema)
    .optional()
    .describe('Every version that has pods. Absent if the pods are unknown.'),
  facts: z.array(targetVersionsSchema).describe('For each target and origin.'),
});

/** The versions that serve in a stage, and whether they agree with git and the last release. */
export type Serving = z.infer<typeof servingSchema>;
