import { z } from 'zod';
import { CONTROLLER_KEYS, controllerFields } from './controllers';
import {
  MERGE_KEYS,
  mergeFields,
  PULL_REQUEST_KEYS,
  pullRequestFields,
} from './pullRequests';
import { RENDER_KEYS, renderFields } from './render';

/** Shorthands for common step sequences; see `strategySteps`. */
export const STRATEGIES = [
  'pull-request',
  'commit',
  'notification',
  'render',
  'external',
] as const;

export type Strategy = (typeof STRATEGIES)[number];

const updateSchema = z
  .strictObject({
    path: z.string().describe('Path of the file in the repository.'),
    format: z
      .enum(['yaml', 'env', 'properties', 'tfvars', 'toml'])
      .describe(
        'Format of the file. Default: by its name, or else `yaml`, which includes JSON.',
      )
      .optional(),
    set: z
      .record(z.string(), z.json())
      .describe(
        'Keys, such as `image.tag` or `releases[name=shop].version`, and their new values.',
      ),
    create: z
      .boolean()
      .describe('Whether to add missing keys instead of failing.')
      .optional(),
    document: z
      .json()
      .describe(
        'Document to change in a file with several, as in `yaml-update`.',
      )
      .optional(),
  })
  .describe('The change to make in the repository.');

/** The keys of `promotion` that belong to its strategy. */
export const strategyFields = {
  repository: z
    .string()
    .describe('HTTP or HTTPS URL of the Git repository.')
    .optional(),
  branch: z
    .string()
    .describe(
      'Branch to change. Default: main, or `stage/<name>` with `render`.',
    )
    .optional(),
  update: updateSchema.optional(),
  message: z
    .string()
    .describe(
      'Message of the commit or notification, and title of the pull request. Default for git: `Promote <component> <version> to <stage>`, or `Roll back <component> in <stage> to <version>`.',
    )
    .optional(),
  merge: z
    .boolean()
    .describe(
      'Whether to merge the pull request automatically as soon as possible. Default: false.',
    )
    .optional(),
  ...mergeFields,
  ...pullRequestFields,
  ...renderFields,
  ...controllerFields,
  to: z
    .union([z.string(), z.array(z.string()).min(1).max(50)])
    .describe(
      "Recipients: the entity's `owners` (default), the `requester`, `approvers`, or entity references of users and groups.",
    )
    .optional(),
};

export type StrategyField = keyof typeof strategyFields;

const GIT_KEYS: StrategyField[] = [
  'branch',
  'update',
  'kustomize',
  'message',
  ...CONTROLLER_KEYS,
];
const REVIEW_KEYS: StrategyField[] = [
  'merge',
  ...MERGE_KEYS,
  ...PULL_REQUEST_KEYS,
];

/** The required and optional fields of each strategy. */
export const STRATEGY_KEYS: Record<
  Strategy,
  { needs: StrategyField[]; takes: StrategyField[] }
> = {
  'pull-request': {
    needs: ['repository'],
    takes: [...GIT_KEYS, ...REVIEW_KEYS],
  },
  commit: { needs: ['repository'], takes: GIT_KEYS },
  notification: { needs: [], takes: ['message', 'to'] },
  render: {
    needs: ['repository'],
    takes: [...GIT_KEYS, ...REVIEW_KEYS, ...RENDER_KEYS],
  },
  // `external` also accepts the keys that only matter for writing, so that a team
  // can let Promotions take over the stage by changing only `strategy`.
  external: { needs: [], takes: ['repository', ...GIT_KEYS, ...REVIEW_KEYS] },
};

/** Returns the fields of a strategy, or none without a strategy. */
export function keysOf(strategy: Strategy | undefined): StrategyField[] {
  return strategy
    ? [...STRATEGY_KEYS[strategy].needs, ...STRATEGY_KEYS[strategy].takes]
    : [];
}

/**
 * `STRATEGY_KEYS` as JSON Schema conditions, for editors. No key is required,
 * because a stage can inherit it from `spec.promotion`.
 */
export const strategyConditions = {
  allOf: [
    ...STRATEGIES.map(strategy => ({
      if: {
        required: ['strategy'],
        properties: { strategy: { const: strategy } },
      },
      then: { properties: forbiddenFields(strategy) },
    })),
    {
      if: { required: ['steps'] },
      then: { properties: { strategy: false, ...forbiddenFields() } },
    },
  ],
};

/** Forbids the fields of other strategies, or all fields without a strategy. */
function forbiddenFields(strategy?: Strategy): Record<string, false> {
  const allowed: string[] = keysOf(strategy);
  return Object.fromEntries(
    Object.keys(strategyFields)
      .filter(field => !allowed.includes(field))
      .map(field => [field, false]),
  );
}
