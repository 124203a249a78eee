/**
 * A requirement that a pipeline document or a policy adds to a stage. Durations
 * are in milliseconds.
 *
 * @public
 */
export type Gate =
  | ConditionGate
  | ExpressionGate
  | ApprovalGate
  | WindowGate
  | WaitGate
  | LockGate
  | DependencyGate
  | CheckGate
  | NoUpstreamFailureGate
  | VerifiedInGate;

/** The versions that a gate applies to. @public */
export interface GateScope {
  /** Defaults to all versions. */
  appliesTo?: 'Releases' | 'Hotfixes';
}

/** @public */
export interface ConditionGate extends GateScope {
  kind: 'condition';
  name: string;
  stage: string;
  /** The environment that the stage must have deployed its version to. */
  environment?: string;
  type: string;
  target?: string;
  equals?: string;
  notEquals?: string;
  in?: string[];
  /** RE2 pattern that the whole status must match. */
  matches?: string;
  /** Milliseconds for which the comparison must have held. */
  for: number;
  /** If true, a condition about other freight is treated as not reported. */
  sameFreight: boolean;
}

/** @public */
export interface ExpressionGate extends GateScope {
  kind: 'expression';
  name: string;
  expression: string;
}

/**
 * Requires a number of distinct users to approve the freight for the stage.
 *
 * @public
 */
export interface ApprovalGate extends GateScope {
  kind: 'approval';
  name: string;
  /** Number of distinct approvers required. */
  count: number;
  /**
   * Full, lowercase entity refs of users and groups, or `owner` for the
   * entity's owner. If empty, any user who may promote can approve.
   */
  from: string[];
  /** If true, the requester's own approval does not count. */
  preventSelfApproval: boolean;
  /** Milliseconds after which an approval expires. */
  expiresAfter?: number;
}

/**
 * A recurring or one-off time window. The start is inclusive and the end is
 * exclusive.
 *
 * @public
 */
export type TimeWindow =
  | {
      /**
       * Five-field cron expression for the start, in the local time of
       * `timeZone`.
       */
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

/** @public */
export interface WindowGate extends GateScope {
  kind: 'window';
  name: string;
  /** At least one must be open. If empty, any time is allowed. */
  allow: TimeWindow[];
  /** None of them may be open. */
  deny: TimeWindow[];
}

/** @public */
export interface WaitGate extends GateScope {
  kind: 'wait';
  name: string;
  /** Milliseconds since the freight became available to the stage. */
  duration: number;
}

/** @public */
export interface LockGate extends GateScope {
  kind: 'lock';
  name: string;
  /**
   * Name of the lock. Across all pipelines, only one promotion can hold it at a
   * time.
   */
  lock: string;
}

/** @public */
export interface DependencyGate extends GateScope {
  kind: 'dependency';
  name: string;
  /** Catalog relation type, such as `dependsOn`. */
  relation: string;
  /** Name of the stage in the pipelines of the related entities. */
  stage: string;
  /** Semantic version range that the version in that stage must satisfy. */
  constraint?: string;
}

/** @public */
export interface CheckGate extends GateScope {
  kind: 'check';
  name: string;
  /** Name of the condition source to query. */
  uses: string;
  /**
   * Configuration of the source. Can contain `${{ }}` with the gate's
   * variables.
   */
  config: Record<string, unknown>;
  /**
   * CEL expression over `response`, `status` and the gate's variables that must
   * be true. If absent, the status must be `True`.
   */
  expect?: string;
  /** Milliseconds for which a response is valid. */
  ttl: number;
  /** Timeout of one request, in milliseconds. */
  timeout: number;
  /** Milliseconds without a response after which the gate is Unmet. */
  giveUpAfter: number;
}

/** @public */
export interface NoUpstreamFailureGate extends GateScope {
  kind: 'noUpstreamFailure';
  name: string;
}

/**
 * Requires that the freight was verified in an environment.
 *
 * @public
 */
export interface VerifiedInGate extends GateScope {
  kind: 'verifiedIn';
  name: string;
  environment: string;
  /** Milliseconds that the freight must have spent there. */
  soak: number;
}

export type GateOf<TKind extends Gate['kind']> = Extract<Gate, { kind: TKind }>;
