import { LoggerService } from '@backstage/backend-plugin-api';
import {
  Freight,
  FreightChanges,
  FreightRequest,
  OutsideRevision,
  Promotion,
  Stage,
  StageTask,
  StepDeclarations,
  StepPlace,
  StepProblem,
  Target,
  TraceContext,
} from '@promotions/backstage-plugin-promotions-common';
import { z } from 'zod';
import { HistoryQuery } from './histories';
import { Outbound, OutboundNeeds } from './outbound';

export type { OutsideRevision };

/**
 * The context passed to a step runner. All values are copies, so mutating them
 * has no effect.
 *
 * @public
 */
export interface StepContext<TConfig> {
  /** The configuration, rendered and validated against the runner's schema. */
  config: TConfig;
  /** Outputs of earlier steps, by step ID. */
  state: Record<string, Record<string, unknown>>;
  /**
   * Revisions that earlier steps wrote for this target or for all targets,
   * oldest first.
   */
  left?: OutsideRevision[];
  /**
   * If the promotion rolls back or restores a version, returns the revisions
   * that the replaced versions wrote for this target, oldest first.
   */
  replacedRevisions?(): Promise<OutsideRevision[]>;
  /**
   * Returns the revisions that earlier promotions of the same freight wrote to
   * the stage, for this target or for all targets.
   *
   * @internal
   */
  earlierRevisions?(): Promise<OutsideRevision[]>;
  /** Returns the commits of `among` that `commit` contains and does not revert. */
  commitsIn?(
    query: Pick<HistoryQuery, 'repository' | 'commit' | 'among'>,
  ): Promise<string[]>;
  /**
   * Returns the commits that the promotion ships, for each promoted freight.
   * Absent in tasks and previews.
   */
  shippedChanges?(): Promise<FreightChanges[]>;
  /**
   * Returns this step's output from the last successful promotion of the same
   * freight to the stage.
   */
  earlierOutput?(): Promise<Record<string, unknown> | undefined>;
  /**
   * Returns the outputs of the steps with the same `uses`, from the successful
   * promotions of the same freight to the upstream stages and to this one, newest first.
   * If an upstream stage has verified the freight, those that have not are omitted.
   */
  upstreamOutputs?(): Promise<
    Array<{
      isUpstream: boolean;
      isSameStep: boolean;
      output: Record<string, unknown>;
    }>
  >;
  /**
   * Returns this step's outputs from the stage's recent promotions of any
   * freight, newest first. The list ends with the first that succeeded.
   *
   * @internal
   */
  previousOutputs?(): Promise<Array<Record<string, unknown>>>;
  /**
   * Returns the pushes of the stage that concern this step's target, if the
   * document names their destination.
   *
   * @internal
   */
  declaredPushes?(): Array<{
    repository: string;
    /** Absent for the default branch. */
    branch?: string;
    /** Whether the commits reach the branch through a pull request. */
    isProposal: boolean;
    /** Where the version is written. */
    fields: Array<{ path: string; key?: string[] }>;
  }>;
  /** ID of this step within its promotion. */
  alias: string;
  pipeline: { id: string; name: string; entityRef: string };
  entity: Record<string, unknown>;
  stage: Stage;
  /**
   * The promotion that the step belongs to. For a task, the promotion that
   * delivered the freight; absent if the freight arrived through a deployment
   * event.
   */
  promotion?: Promotion;
  /**
   * The task that the step belongs to, in verification or in the promotion
   * phase.
   */
  task?: StageTask;
  /** The current target, if steps run once per target. */
  target?: Target;
  /** The trace context to propagate to outbound calls. */
  trace?: TraceContext;
  freightRequests: FreightRequest[];
  /**
   * The promoted freight, followed by the stage's current freight of other
   * origins.
   */
  freight: Freight[];
  /**
   * Private to the promotion or task and its target. May be lost on a restart.
   */
  workDir: string;
  uiBaseUrl: string;
  logger: LoggerService;
  /** Aborted when the promotion is aborted or its worker must stop. */
  signal: AbortSignal;
  /** Stable across attempts of this step in this promotion or task. */
  idempotencyKey: string;
  /** The attempt number, starting at 1. */
  attempt: number;
  /** When this step first started, in ISO 8601. Unaffected by retries. */
  startedAt: string;
  /**
   * The step's last output, unless it has failed since: from its previous poll
   * or, in a replay, from its success.
   */
  lastOutput?: Record<string, unknown>;
  /** The clock used for step starts, delays and timeouts. */
  now(): Date;
  /**
   * Returns a copy with the configuration's secrets masked. Step results are
   * masked automatically; use this for anything else that is stored or sent.
   */
  withoutSecrets<T>(value: T): T;
  /**
   * The step has already succeeded and only rebuilds the working directory. Its
   * result is not recorded again.
   */
  replay: boolean;
  /**
   * Await this immediately before each external side effect. It throws if the
   * worker may have lost its lease, so that a stale worker changes nothing.
   * `outbound.fetch` calls it for all mutating methods.
   */
  beforeEffect(): Promise<void>;
  /**
   * Waits a few seconds for the exclusive use of an external resource, such as
   * a branch, across all replicas. The lease ends with the attempt, unless that
   * returns `redoFrom` with a `retryAfterMs` of 0. It also expires after half
   * of `promotions.limits.lease`, so it avoids conflicts but does not exclude
   * them.
   *
   * @param signal - cancels the wait
   * @returns undefined if the resource is still busy; return `Running` then
   */
  acquireLease?(
    name: string,
    signal?: AbortSignal,
  ): Promise<ResourceLease | undefined>;
  /**
   * Returns the paths in the working directory that the steps which `redoFrom`
   * would rerun depend on, according to their `files`. While these are
   * unchanged, a rerun makes the same changes.
   *
   * @param from - idempotency key of the first step
   * @param outputs - keys of outputs that a rerun changes. If one of the steps
   * reads them, the result is `.`, as it is if one does not declare its files
   */
  filesUsedSince?(from: string, outputs: string[]): Promise<string[]>;
  outbound: Outbound;
}

/**
 * The exclusive use of an external resource.
 *
 * @public
 */
export interface ResourceLease {
  /** Ends the lease before the attempt ends. */
  release(): Promise<void>;
}

/**
 * A correction of an earlier step's result, such as the hash of a commit that
 * was rebased.
 *
 * @public
 */
export interface StepRevision {
  /** Idempotency key of the step. */
  step: string;
  message: string;
  /** Merged into the step's output. */
  output: Record<string, string>;
}

/**
 * A stage condition that a step reports, such as `PullRequestOpen`. It can
 * accompany any result, including `Running`, and remains until it is reported
 * again.
 *
 * @public
 */
export interface StepCondition {
  type: string;
  status: string;
  reason?: string;
  message?: string;
  url?: string;
  /** The target that it applies to. Defaults to the whole stage. */
  target?: string;
}

/**
 * A condition that is probed after the step succeeds, for as long as its
 * freight is in the stage. It behaves like a condition declared in the document
 * and has the same defaults.
 *
 * @public
 */
export interface HealthCheck {
  type: string;
  /** A condition source. */
  uses: string;
  with?: Record<string, unknown>;
  target?: string;
  /** Milliseconds. */
  every?: number;
  /** Milliseconds. */
  timeout?: number;
  /** Milliseconds. */
  ttl?: number;
  /**
   * Makes the check part of the health of the stage, like a type in `healthy`:
   * verification waits until it is `True`, and a later `False` can cause a
   * rollback.
   */
  blocking?: boolean;
  /**
   * The status that ends the check, such as `False` for a pull request that is
   * no longer open. Until then it is probed even after other freight enters the
   * stage.
   */
  until?: string;
  /**
   * URL of the check's subject. The check also ends when the condition reports
   * a different URL.
   */
  about?: string;
}

/** @public */
export type StepResult<TOutput = Record<string, unknown>> =
  | {
      status: 'Succeeded' | 'Skipped' | 'Failed' | 'Errored';
      message?: string;
      output?: TOutput;
      conditions?: StepCondition[];
      /** Revisions that the step has written, even if it failed afterwards. */
      left?: OutsideRevision[];
      /** Used only with `Succeeded`. */
      healthChecks?: HealthCheck[];
      /** Used only with `Succeeded`. Later steps see the revised outputs. */
      revised?: StepRevision[];
      /** Whether a retry cannot help. */
      terminal?: boolean;
    }
  | {
      status: 'Running';
      message?: string;
      output?: TOutput;
      conditions?: StepCondition[];
      /** Revisions that the step has written so far. */
      left?: OutsideRevision[];
      /** Delay before the step is polled again. */
      retryAfterMs: number;
      /**
       * Marks an expected wait, which is not a stall: for a `person` to approve,
       * merge or resume, for a known `time`, or for a closed `window` of the
       * deployment tool. A wait for a window does not count toward the default
       * timeout. Describe the wait in `message`.
       */
      waitingFor?: 'person' | 'time' | 'window';
      /**
       * Idempotency key of an earlier step whose result is stale. Before this
       * step is polled again, that step is rerun, along with the steps in
       * between that build the working directory or are `pure`. Later steps see
       * their new outputs.
       */
      redoFrom?: string;
    };

/**
 * The reason why a step's pending effects are withdrawn.
 *
 * @public
 */
export interface Withdrawal {
  /** A sentence for users, such as the reviewers of a pull request. */
  message: string;
  /** URL of a page with details. */
  url?: string;
}

/**
 * A file changed by steps.
 *
 * @public
 */
export interface ChangedFile {
  /** Repository URL, without credentials. */
  repository: string;
  path: string;
  /** The diff in git's unified format. */
  diff: string;
}

/**
 * Runs one kind of step.
 *
 * @public
 */
export interface StepRunner<
  TConfig = unknown,
  TOutput extends Record<string, unknown> = Record<string, unknown>,
> extends StepDeclarations {
  /** The step's name, as in `uses: git-push`. */
  uses: string;
  description: string;
  schema: { config: z.ZodType<TConfig>; output?: z.ZodType<TOutput> };
  defaults?: {
    /** Milliseconds. */
    timeout?: number;
    errorThreshold?: number;
  };
  /**
   * Whether the step builds the working directory. If so, it is replayed when
   * the directory is lost.
   */
  buildsWorkDir?: boolean;
  /**
   * Whether the step has no side effects and its output depends only on its
   * configuration and the working directory. It is rerun when these change.
   */
  pure?: boolean;
  /**
   * Whether `withdraw` has no effect once the step has succeeded. Without this,
   * a retry of the promotion runs a step that has `withdraw` again.
   */
  finalOnSuccess?: boolean;
  /**
   * Whether the step changes freight or pipeline data. If so, the context is
   * reloaded after it succeeds.
   */
  changesFacts?: boolean;
  /**
   * Whether the step can run in a preview, because it changes only the working
   * directory. Those changes are discarded.
   */
  preview?: boolean;
  /**
   * Returns the changes to the files that the step put in the working
   * directory. Called at the end of a preview.
   */
  changedFiles?(context: StepContext<TConfig>): Promise<ChangedFile[]>;
  /**
   * Returns the files that the step committed, to be stored with the promotion.
   * Called after it succeeds. `workDirPath` is relative to the working
   * directory, and determines whether the file may contain a secret.
   */
  committedFiles?(
    context: StepContext<TConfig>,
    output: TOutput,
  ): Promise<Array<ChangedFile & { workDirPath: string }>>;
  /**
   * Moves files that later promotions can reuse out of the working directory.
   * Called just before the directory is deleted, if all steps of the promotion
   * or task succeeded or were skipped. Errors are ignored.
   */
  recycle?(workDir: string, output: TOutput): Promise<void>;
  /**
   * The keys of the configuration that accept secrets. Defaults to all. Omit
   * those that the step publishes, stores or evaluates.
   */
  secretFields?: string[];
  /**
   * The keys of the configuration that are published on a forge. Values that
   * expressions put into them are escaped for the given format.
   */
  forgeTextFields?: Record<string, 'markdown' | 'plain'>;
  /**
   * The files and directories whose content the step may reveal (`reads`), and
   * those that it fills from its configuration or from the former (`writes`).
   * Used to track secrets, and to decide whether the step must be rerun after a
   * concurrent push, so list every path that its result depends on. Defaults to
   * the whole working directory, if the step uses it.
   *
   * A step that declares this must not quote content in the message of a
   * success, nor, if it writes, in its output. No step may put content into
   * conditions, revisions or health checks.
   */
  files?(config: TConfig): { reads?: string[]; writes?: string[] };
  /**
   * Whether each secret stays in one piece in the written files, so that the
   * mask can tell their public values from their secret ones.
   *
   * @internal
   */
  keepsSecretsIntact?(
    config: Record<string, unknown>,
    secrets: string[],
  ): boolean;
  /**
   * Whether the step uses `promotion.id` only as text, as in a commit message.
   * No other step then depends on that ID, so a retry, which has a new ID, can
   * reuse the step's result.
   *
   * @internal
   */
  quotesPromotionId?: boolean;
  /**
   * Whether a digest that a baseline lacks is omitted from the configuration,
   * instead of becoming an empty string.
   *
   * @internal
   */
  omitsMissingDigests?: boolean;
  /**
   * Whether the step waits for a job that an earlier step started. If that
   * job has failed, the step returns `Failed` with the output `jobFailed: true`.
   *
   * @internal
   */
  pollsJob?(config: Record<string, unknown>): boolean;
  /** The external resources that the step accesses with this configuration. */
  needs?(config: TConfig): OutboundNeeds;
  /**
   * Validates the configuration against the step's position in the pipeline.
   */
  problems?(config: TConfig, place: StepPlace): StepProblem[];
  /**
   * Checks, without side effects, that the step could run now. It is called
   * before a promotion, and only if the resources in `needs` are known by then.
   *
   * @returns a problem that an earlier step could resolve, such as a missing
   * object or permission. It blocks only if the step is the first. Return
   * it as `objectProblem` if the object is missing or is not annotated for the
   * stage. `fileDoubt` says why the step may not deploy the pushed files, and is
   * only listed before the first promotion. A `warning` never blocks. `unchecked` says why the step succeeds even if the workloads
   * fail, and needs no confirmation either.
   * @throws a terminal error for any other problem. Other errors count as an
   * outage, and are ignored.
   * @internal
   */
  preflight?(
    context: Pick<
      StepContext<TConfig>,
      'config' | 'pipeline' | 'stage' | 'outbound' | 'signal' | 'declaredPushes'
    >,
  ): Promise<
    | string
    | {
        objectProblem?: string;
        fileDoubt?: string;
        warning?: string;
        unchecked?: string;
      }
    | void
  >;
  /**
   * @throws any error: counts towards the error threshold, unless terminal.
   */
  run(context: StepContext<TConfig>): Promise<StepResult<TOutput>>;
  /**
   * Withdraws the step's pending external effects, such as a pull request that
   * could still be merged. Completed effects are not undone. Called for every
   * started step when the promotion or task ends unsuccessfully, possibly more
   * than once. Also called after a success, if another version supersedes it
   * before the step's health check reaches its `until`.
   *
   * @returns the stage conditions that changed as a result
   */
  withdraw?(
    context: StepContext<TConfig> & {
      /** Records an effect that completed before it could be withdrawn. */
      recordRevisions?(revisions: OutsideRevision[]): void;
    },
    withdrawal: Withdrawal,
  ): Promise<StepCondition[] | void>;
}

/**
 * Creates a step runner, inferring its types from the schema.
 *
 * @public
 */
export function createStepRunner<
  TConfig,
  TOutput extends Record<string, unknown>,
>(runner: StepRunner<TConfig, TOutput>): StepRunner {
  return runner as unknown as StepRunner;
}
