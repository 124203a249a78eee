import { z } from 'zod';
import { Fields, flag, Schema, text, timestamp } from './fields';

/** Approvals, overrides and external state that gates evaluate. */

/** @public */
export const planChangeFields = {
  path: text.describe(
    'What changed, such as `steps.update.with.value` or `freight.metadata.region`.',
  ),
  label: text
    .optional()
    .describe('`path` in plain words, such as `Step 3 (git-commit): message`.'),
  before: text
    .optional()
    .describe('The previous value as JSON, truncated. Absent if it was added.'),
  after: text
    .optional()
    .describe('The new value as JSON, truncated. Absent if it was removed.'),
};

/**
 * One difference between two plans of a release.
 *
 * @public
 */
export type PlanChange = Fields<typeof planChangeFields>;

export const planChangeSchema: Schema<PlanChange> = z.object(planChangeFields);

/** @public */
export const approvalFields = {
  stage: text,
  freight: text.describe('Id of the freight.'),
  gate: text.describe(
    'Id of the requirement: the name of the gate, or `<policy>/<gate>`.',
  ),
  by: text.describe('Entity ref of the user.'),
  decision: z.enum(['approve', 'reject']),
  at: timestamp,
  comment: text.optional(),
  plan: text
    .optional()
    .describe(
      'Digest of the approved plan. Absent for rejections and for steps.',
    ),
  environment: text
    .optional()
    .describe(
      "For a rejection at a mandatory gate, the stage's environment at the time. The rejection applies to every stage in it.",
    ),
  stale: flag
    .optional()
    .describe('The plan has changed since, so the approval does not count.'),
};

/**
 * A user's latest decision at one approval gate, for one freight and one stage.
 * Unlike a clearing, it does not skip the upstream and soak requirements.
 *
 * @public
 */
export type Approval = Fields<typeof approvalFields>;

export const approvalSchema: Schema<Approval> = z.object(approvalFields);

/** @public */
export const overrideFields = {
  id: text.describe('ULID.'),
  stage: text,
  freight: text,
  gate: text.describe('Id of the requirement.'),
  fingerprint: text.describe(
    'Fingerprint of the gate. The override no longer applies if the gate changes.',
  ),
  by: text,
  reason: text,
  at: timestamp,
  expiresAt: timestamp.describe('When the override expires.'),
  promotionId: text
    .optional()
    .describe(
      'The promotion that the override was created with. The override ends with it.',
    ),
  plan: text
    .optional()
    .describe(
      'Digest of the plan. The override does not apply to another plan.',
    ),
};

/**
 * Bypasses one gate or freeze for one freight and one stage. Availability
 * cannot be overridden.
 *
 * @public
 */
export type Override = Fields<typeof overrideFields>;

export const overrideSchema: Schema<Override> = z.object(overrideFields);

/**
 * One of the two parts of a plan that an approval or override refers to.
 *
 * @public
 */
export interface StoredPlanPart {
  digest: string;
  /** JSON, parsed only when the plan has changed. */
  content: string;
}

/**
 * A running step of a promotion or task that requests approval; see
 * `stepApprovals`.
 */
export interface ApprovalStep {
  work: { kind: 'promotion' | 'task'; id: string };
  /** Id of the step. */
  step: string;
  /** ISO 8601 time of its first start. Earlier approvals do not count. */
  since: string;
  /** The output written by its runner. */
  output?: Record<string, unknown>;
}

/** A lock that a running promotion holds. */
export interface HeldLock {
  lock: string;
  pipelineId: string;
  entityRef: string;
  stage: string;
  promotionId: string;
  /** ISO 8601. */
  since: string;
}

/** The result of a `check` gate for one freight. */
export interface CheckAnswer {
  stage: string;
  freight: string;
  /** Id of the requirement. */
  gate: string;
  /** Fingerprint of the gate. The result does not apply if the gate changes. */
  fingerprint: string;
  /** The latest response. Absent if there has been none. */
  answer?: {
    /**
     * ISO 8601 time of the response, from which the gate's `ttl` is measured.
     */
    at: string;
    status: string;
    reason?: string;
    message?: string;
    url?: string;
    /** The source is still working towards a result. */
    pending?: boolean;
    /** The value of `response` in the gate's expression. */
    response?: unknown;
  };
  /**
   * ISO 8601 time of the first request since the last response, from which
   * `giveUpAfter` is measured. Absent if the last request succeeded.
   */
  unansweredSince?: string;
  /** Why the last request failed. */
  error?: string;
  /** Number of consecutive failed requests. */
  failures: number;
  /** ISO 8601 time of the earliest next request. */
  askAgainAt: string;
}

/** The state of a stage in another entity's pipeline, for a `dependency` gate. */
export interface DependencyState {
  relation: string;
  /** The entity that the relation points to. */
  entityRef: string;
  pipelineId: string;
  pipelineName: string;
  stage: string;
  /**
   * Set if the pipeline lacks the stage because it never had a valid document,
   * or because the stage was renamed, removed or archived after a promotion.
   */
  missing?: 'NoDocument' | 'Removed';
  /**
   * Set for a component that the catalog does not have, or cannot be queried
   * for. It has no pipeline, so `pipelineId` is empty.
   */
  inCatalog?: 'no' | 'unknown';
  /** Whether a promotion into the stage is running. */
  running: boolean;
  /** The most recent finished promotion, if any. */
  last?: {
    /** Empty for a release by another tool. */
    promotionId: string;
    phase: 'Succeeded' | 'Failed' | 'Errored' | 'Aborted';
    /** ISO 8601. */
    finishedAt: string;
    alias: string;
    /** Versions of its artifacts, or of those that a rollback by hand restored. */
    versions: string[];
  };
}

/**
 * The entity's owners and the members of the groups that gates refer to, from
 * the catalog. Entity refs are full and lowercase.
 */
export interface PeopleDirectory {
  /** Users and groups that own the entity. */
  owners: string[];
  /**
   * Members by group: users, and child groups whose members also count. Groups
   * that are not in the catalog are absent.
   */
  members: Record<string, string[]>;
  /** Users that gates refer to but that are not in the catalog. */
  unknownUsers: string[];
  /**
   * Why the directory could not be loaded. If set, the other fields are
   * meaningless, and no gate with a list of approvers can be met.
   */
  unavailable?: string;
}

/**
 * Something outside a pipeline that it is waiting for. Used to wake the
 * pipeline on changes and to build the inbox.
 */
export interface Wait {
  kind: 'approval' | 'lock' | 'dependency';
  /**
   * The lock name, `<entityRef>/<stage>` for a dependency, the plan digest for
   * stale approvals, `rejected` or `unattainable` for blocked ones, or the
   * promotion's ID for an override. Otherwise empty.
   */
  key: string;
  stage: string;
  freight: string;
  /** Id of the requirement. Empty for an override. */
  gate: string;
}
