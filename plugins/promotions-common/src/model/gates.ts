import { z } from 'zod';
import { Fields, flag, jsonObject, Schema, text } from './fields';

/**
 * A recurring or one-off time window. The start is inclusive and the end is
 * exclusive.
 *
 * @public
 */
export type TimeWindow =
  | {
      /** Five-field cron expression for the start, in the local time of `timeZone`. */
      schedule: string;
      /** Length of the window in milliseconds. */
      duration: number;
      /** IANA name. */
      timeZone: string;
    }
  | {
      /** ISO 8601 start time. Unbounded if absent. */
      from?: string;
      /** ISO 8601 end time. Unbounded if absent. */
      to?: string;
    };

export const timeWindowSchema: Schema<TimeWindow> = z.union([
  z.object({ schedule: text, duration: z.number(), timeZone: text }),
  z.object({ from: text.optional(), to: text.optional() }),
]);

const milliseconds = (meaning: string) =>
  z.number().describe(`Milliseconds ${meaning}.`);

/**
 * The fields of each kind of gate, as they are stored and returned.
 *
 * @public
 */
export const gateFields = {
  condition: {
    stage: text,
    environment: text
      .optional()
      .describe(
        'The environment that the stage must have deployed its version to.',
      ),
    type: text,
    target: text.optional(),
    equals: text.optional(),
    notEquals: text.optional(),
    in: z.array(text).optional(),
    matches: text
      .optional()
      .describe('RE2 pattern that the whole status must match.'),
    for: milliseconds('for which the comparison must have held'),
    sameFreight: flag.describe(
      'If true, a condition about other freight is treated as not reported.',
    ),
  },
  expression: { expression: text },
  approval: {
    count: z.number().describe('Number of distinct approvers required.'),
    from: z
      .array(text)
      .describe(
        "Full, lowercase entity refs of users and groups, or `owner` for the entity's owner. If empty, any user who may promote can approve.",
      ),
    preventSelfApproval: flag.describe(
      "If true, the requester's own approval does not count.",
    ),
    expiresAfter: milliseconds('after which an approval expires').optional(),
  },
  window: {
    allow: z
      .array(timeWindowSchema)
      .describe('At least one must be open. If empty, any time is allowed.'),
    deny: z.array(timeWindowSchema).describe('None of them may be open.'),
  },
  wait: {
    duration: milliseconds('since the freight became available to the stage'),
  },
  lock: {
    lock: text.describe(
      'Name of the lock. Across all pipelines, only one promotion can hold it at a time.',
    ),
  },
  dependency: {
    relation: text.describe('Catalog relation type, such as `dependsOn`.'),
    stage: text.describe(
      'Name of the stage in the pipelines of the related entities.',
    ),
    constraint: text
      .optional()
      .describe(
        'Semantic version range that the version in that stage must satisfy.',
      ),
  },
  check: {
    uses: text.describe('Name of the condition source to query.'),
    config: jsonObject.describe(
      "Configuration of the source. Can contain expressions with the gate's variables.",
    ),
    expect: text
      .optional()
      .describe(
        "CEL expression over `response`, `status` and the gate's variables that must be true. If absent, the status must be `True`.",
      ),
    ttl: milliseconds('for which a response is valid'),
    timeout: milliseconds('that one request may take'),
    giveUpAfter: milliseconds(
      'without a response after which the gate is Unmet',
    ),
  },
  noUpstreamFailure: {},
  verifiedIn: {
    environment: text,
    soak: milliseconds('that the freight must have spent there'),
  },
};

interface RequirementTraits {
  /**
   * What the requirement checks, which decides whether it applies to a rollback.
   *
   * - `readiness`: whether the version has proved itself elsewhere. A version that the stage has verified is exempt.
   * - `anything`: such a version is exempt from the document's requirement, but not from a policy's.
   * - `permission`: whether the stage may change now, or take the version at all. No version is exempt.
   */
  checks: 'readiness' | 'anything' | 'permission';
  /** The field that lists the stages that its message names. A reader must not learn the names of hidden ones. */
  stagesIn: 'who' | 'details' | 'none';
  /** Set if its `who` lists stages in which the version's own state is the cause. */
  waitsForStages?: true;
  /**
   * Set if it is unmet while the version has failed in another stage. That can happen
   * while a pull request is open, so it is evaluated again before the merge.
   */
  reportsFailure?: true;
}

/** The built-in requirements, and then the gates. */
const TRAITS = {
  origin: { checks: 'permission', stagesIn: 'none' },
  rejected: { checks: 'permission', stagesIn: 'details' },
  upstream: { checks: 'permission', stagesIn: 'details', waitsForStages: true },
  soak: { checks: 'permission', stagesIn: 'details', waitsForStages: true },
  freeze: { checks: 'permission', stagesIn: 'none' },
  condition: { checks: 'readiness', stagesIn: 'who' },
  expression: { checks: 'anything', stagesIn: 'details' },
  approval: { checks: 'permission', stagesIn: 'none' },
  window: { checks: 'permission', stagesIn: 'none' },
  wait: { checks: 'readiness', stagesIn: 'none' },
  lock: { checks: 'permission', stagesIn: 'details' },
  dependency: { checks: 'readiness', stagesIn: 'details' },
  check: { checks: 'anything', stagesIn: 'details' },
  noUpstreamFailure: {
    checks: 'readiness',
    stagesIn: 'who',
    waitsForStages: true,
    reportsFailure: true,
  },
  verifiedIn: { checks: 'readiness', stagesIn: 'none' },
} as const satisfies Record<RequirementKind, RequirementTraits>;

export const REQUIREMENT_TRAITS: Record<RequirementKind, RequirementTraits> =
  TRAITS;

export const REQUIREMENT_KINDS = Object.keys(TRAITS) as RequirementKind[];

export const requirementKindSchema: Schema<RequirementKind> =
  z.enum(REQUIREMENT_KINDS);

/** The kinds that name stages in their `details`, each in its own way. */
export type KindWithStageDetails = {
  [K in RequirementKind]: (typeof TRAITS)[K]['stagesIn'] extends 'details'
    ? K
    : never;
}[RequirementKind];

/**
 * The requirement of a gate has the kind of that gate.
 *
 * @public
 */
export type RequirementKind =
  'origin' | 'rejected' | 'upstream' | 'soak' | 'freeze' | Gate['kind'];

/** The versions that a gate applies to. @public */
export interface GateScope {
  /** Defaults to all versions. */
  appliesTo?: 'Releases' | 'Hotfixes';
}

/**
 * A requirement that a pipeline document or a policy adds to a stage.
 *
 * @public
 */
export type Gate = {
  [K in keyof typeof gateFields]: { kind: K; name: string } & GateScope &
    ((typeof gateFields)[K] extends Record<string, never>
      ? unknown
      : Fields<(typeof gateFields)[K]>);
}[keyof typeof gateFields];

/** The gate of a kind. @public */
export type GateOf<TKind extends Gate['kind']> = Extract<Gate, { kind: TKind }>;

/** @public */
export type ConditionGate = GateOf<'condition'>;
/** @public */
export type ExpressionGate = GateOf<'expression'>;
/** @public */
export type ApprovalGate = GateOf<'approval'>;
/** @public */
export type WindowGate = GateOf<'window'>;
/** @public */
export type WaitGate = GateOf<'wait'>;
/** @public */
export type LockGate = GateOf<'lock'>;
/** @public */
export type DependencyGate = GateOf<'dependency'>;
/** @public */
export type CheckGate = GateOf<'check'>;
/** @public */
export type NoUpstreamFailureGate = GateOf<'noUpstreamFailure'>;
/** @public */
export type VerifiedInGate = GateOf<'verifiedIn'>;

const [first, ...others] = Object.entries(gateFields).map(([kind, fields]) =>
  z.object({
    kind: z.literal(kind),
    name: text,
    appliesTo: z.enum(['Releases', 'Hotfixes']).optional(),
    ...fields,
  }),
);

export const gateSchema = z.discriminatedUnion('kind', [
  first,
  ...others,
]) as unknown as Schema<Gate>;
