import { z } from 'zod';
import { Fields, flag, jsonObject, Schema, text, texts } from './fields';
import { Gate } from './gates';

/**
 * The engine's pipeline model: a document with all defaults applied.
 *
 * It is plain JSON, because it is stored with promotions and must stay readable
 * by later versions. Durations are in milliseconds.
 */

/** @public */
export const availabilityStrategySchema = z.union([
  z.enum(['Any', 'All', 'Majority']),
  z.object({ quorum: z.number() }),
  z.object({ percentage: z.number() }),
]);

/**
 * How many of a stage's upstreams must have verified a freight before it is
 * available to the stage. `OneOf` of a document is normalized to `Any`.
 *
 * @public
 */
export type AvailabilityStrategy = z.infer<typeof availabilityStrategySchema>;

/** @public */
export const freightSelectionSchema = z.enum([
  'NewestFreight',
  'MatchUpstream',
]);

/**
 * Which freight automatic promotion picks: the newest eligible freight, or the
 * current freight of the only upstream stage.
 *
 * @public
 */
export type FreightSelection = z.infer<typeof freightSelectionSchema>;

/**
 * A subscription to a source of artifacts. `uses` names a freight source, and
 * `config` has been validated against its schema.
 *
 * @public
 */
export interface Subscription {
  uses: string;
  config: Record<string, unknown>;
}

/**
 * How an origin decides which freight is newer.
 *
 * @public
 */
export type FreightOrder = 'Auto' | 'Version' | 'BuildTime' | 'Arrival';

/**
 * Where freight comes from. Without subscriptions freight is pushed.
 *
 * @public
 */
export interface Origin {
  name: string;
  /** The origin whose versions this one replaces, and is replaced by. */
  alternativeTo?: string;
  subscriptions: Subscription[];
  /**
   * With `Manual`, discovered artifacts do not become freight automatically.
   */
  creation: 'Automatic' | 'Manual';
  /** Defaults to `Auto`. */
  order?: FreightOrder;
  /** CEL expression that the artifacts must meet to become freight. */
  criteria?: string;
}

/** @public */
export const freightRequestFields = {
  origin: text,
  via: text
    .optional()
    .describe('Set if the request is for this alternative to `origin`.'),
  sources: z.object({
    direct: flag.describe(
      'Whether freight is available directly from its origin.',
    ),
    stages: z.array(text).describe('Upstream stages, in document order.'),
    availabilityStrategy: availabilityStrategySchema,
    requiredSoakTime: z
      .number()
      .describe(
        'Milliseconds that freight must have stayed in an upstream stage, or 0 for none.',
      ),
    selection: freightSelectionSchema,
  }),
};

/**
 * A stage's request for freight from one origin.
 *
 * @public
 */
export type FreightRequest = Fields<typeof freightRequestFields>;

export const freightRequestSchema: Schema<FreightRequest> =
  z.object(freightRequestFields);

/** @public */
export const targetFields = { name: text, labels: texts };

/**
 * A destination that a stage deploys to.
 *
 * @public
 */
export type Target = Fields<typeof targetFields>;

/** @public */
export const conditionWatchFields = {
  type: text,
  uses: text,
  config: jsonObject,
  target: text
    .optional()
    .describe(
      'The target that the condition applies to. Absent for the whole stage.',
    ),
  every: z.number().describe('Probe interval in milliseconds.'),
  timeout: z.number().describe('Probe timeout in milliseconds.'),
  ttl: z
    .number()
    .describe('Milliseconds after which the last observation expires.'),
  blocking: flag
    .optional()
    .describe(
      'Set by a step: the condition is part of the health of the stage, and verification waits for it.',
    ),
  until: text
    .optional()
    .describe('A final status. Probing stops once it is reached.'),
  about: text
    .optional()
    .describe(
      'URL of the watched object. The watch ends once the condition refers to another object.',
    ),
};

/**
 * A condition that the engine watches through a condition source.
 *
 * @public
 */
export type ConditionWatch = Fields<typeof conditionWatchFields>;

export const conditionWatchSchema: Schema<ConditionWatch> =
  z.object(conditionWatchFields);

/**
 * The bundle that a step was expanded from (`uses: task:<name>`).
 *
 * @public
 */
export interface StepBundle {
  /**
   * Id of the step that uses the bundle, without a target suffix. Its steps
   * have the ids `<id>/<step>`.
   */
  id: string;
  /** Name of the bundle. */
  name: string;
  /** Unrendered values, which the steps read as `parameters.<name>`. */
  parameters: Record<string, unknown>;
  /**
   * The `if` of the step that uses the bundle, evaluated once before its first
   * step.
   */
  if?: string;
  /** Whether the promotion continues if the bundle fails. */
  continueOnError: boolean;
  /** The enclosing bundle. */
  parent?: StepBundle;
}

/**
 * One step of a promotion, after expanding bundles.
 *
 * @public
 */
export interface StepDefinition {
  /**
   * Unique in its promotion: `<id>` or `<bundle>/<id>`, followed by `@<target>`
   * if it runs per target.
   */
  id: string;
  uses: string;
  name?: string;
  /** Unrendered configuration. */
  with: Record<string, unknown>;
  /**
   * CEL expression. By default, the step is skipped after a failure without
   * `continueOnError`.
   */
  if?: string;
  continueOnError: boolean;
  retry: {
    /** Number of consecutive errors after which the step fails. */
    errorThreshold?: number;
    /** Milliseconds since the first start after which the step is Errored. */
    timeout?: number;
  };
  bundle?: StepBundle;
  /**
   * The target that the step runs for. Set in the plan of a promotion with
   * `forEachTarget`.
   */
  target?: string;
}

/**
 * The definition of a verification task or promotion task.
 *
 * @public
 */
export interface TaskDefinition {
  /** Unique in its phase: the `id`, or `task-1` and so on. */
  id: string;
  name?: string;
  /** One step, or those of the bundle that it uses. */
  steps: StepDefinition[];
  /** If false, a failure is only a warning. */
  blocking: boolean;
  repeat?: Repeat;
}

/**
 * Settings of a task that is measured repeatedly. Durations are milliseconds.
 *
 * @public
 */
export interface Repeat {
  count: number;
  interval: number;
  initialDelay: number;
  failureLimit: number;
  consecutiveErrorLimit: number;
}

/**
 * A stage that freight is promoted to.
 *
 * @public
 */
export interface Stage {
  name: string;
  description?: string;
  labels: Record<string, string>;
  /**
   * The unrendered links of the stage and of its targets. They are not part of
   * `targets`, because plans include those.
   */
  links?: Array<{ title: string; url: string; target?: string }>;
  /**
   * Name of the stage's environment. In a document, the declared one; in a
   * snapshot, the strictest of that and the environments whose resources it
   * accesses.
   */
  environment?: string;
  /**
   * Original name of a renamed environment. Plans use it, so that approvals
   * stay valid.
   */
  originalEnvironment?: string;
  /** Names that the stage had before it was renamed. Their restrictions still apply. */
  formerNames?: string[];
  /**
   * The name and targets that the stage had before a rename. Set only in the copy that a
   * promotion or task stores, so that its expressions keep reading the original values.
   */
  plannedAs?: { name: string; targets: Target[] };
  freight: FreightRequest[];
  targets: Target[];
  /**
   * Number of targets that must report success, with `any` and `all` resolved.
   */
  requiredTargets: number;
  /** Types of conditions that the deploy phase waits for. */
  healthy: string[];
  conditions: ConditionWatch[];
  gates: Gate[];
  promotion: {
    vars: Record<string, unknown>;
    steps: StepDefinition[];
    /** Policies never start a promotion into this stage. */
    manual: boolean;
    /** The stage has no way back, as a database migration has none. */
    forwardOnly?: boolean;
    /** Largest version change that policies promote into this stage. */
    maxAutoChange?: 'patch' | 'minor';
    /** Whether the steps run once per target, in order. */
    forEachTarget?: boolean;
    /** Whether policies promote the new freight of all origins as one set. */
    together?: boolean;
  };
  /**
   * Set if another tool deploys the stage. `steps` are those that it would have
   * after a takeover. They never run, and only name its files and objects.
   */
  external?: { steps: StepDefinition[] };
  /** Parallel tasks that must succeed before freight is verified. */
  verification?: {
    /** Timeout of the phase in milliseconds. */
    timeout?: number;
    /** Defaults to the stage's `failFast`. */
    failFast?: boolean;
    tasks: TaskDefinition[];
  };
  /** Parallel tasks that run once freight is verified. */
  promotionTasks?: TaskDefinition[];
  /**
   * Whether the first failure of a blocking task stops the other tasks of its
   * phase. Defaults to false.
   */
  failFast?: boolean;
  /** Milliseconds without progress after which a release is stalled. */
  progressDeadline?: number;
  /** Milliseconds for which a release may be unhealthy without an incident. */
  healthGracePeriod?: number;
}

/**
 * The stages of one catalog entity, and how freight moves through them.
 *
 * @public
 */
export interface Pipeline {
  name: string;
  title?: string;
  description?: string;
  origins: Origin[];
  stages: Stage[];
  /**
   * Set by the backend if it generated the document from the entity's
   * annotations. Anybody can write those, so the pipeline only shows what runs.
   */
  generated?: {
    /** Whether an administrator has turned on its notifications. */
    notify: boolean;
    /** The stages that are known to be production. Defaults to the last. */
    finalStages?: string[];
  };
}

/**
 * Whether a stage has neither steps nor targets, so that freight only passes
 * through it.
 */
export function isControlFlow(stage: Stage): boolean {
  return stage.promotion.steps.length === 0 && stage.targets.length === 0;
}
