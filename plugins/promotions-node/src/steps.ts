import { LoggerService } from '@backstage/backend-plugin-api';
import {
  Freight,
  FreightRequest,
  OutsideRevision,
  Promotion,
  Stage,
  StageTask,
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
 * Everything that a runner is told. All values are copies: changing them
 * changes nothing outside.
 *
 * @public
 */
export interface StepContext<TConfig> {
  /** Templated, and checked against the runner's schema. */
  config: TConfig;
  /** Outputs of the earlier steps by their ids. */
  state: Record<string, Record<string, unknown>>;
  /** What earlier steps left outside for this target or for all, oldest first. */
  left?: OutsideRevision[];
  /** Returns the commits of `among` that `commit` contains and does not revert. */
  commitsIn?(
    query: Pick<HistoryQuery, 'repository' | 'commit' | 'among'>,
  ): Promise<string[]>;
  /** Id of this step within its promotion. */
  alias: string;
  pipeline: { id: string; name: string; entityRef: string };
  entity: Record<string, unknown>;
  stage: Stage;
  /**
   * What it is a step of; of a task the promotion that brought the freight,
   * absent where the freight came by a deployment event.
   */
  promotion?: Promotion;
  /** The task of verification or of the promotion phase that it is a step of. */
  task?: StageTask;
  /** The target that it is run for, where steps run once for each. */
  target?: Target;
  /** The trace that its work belongs to, to be handed on to what it calls. */
  trace?: TraceContext;
  freightRequests: FreightRequest[];
  /** What is promoted, then what the stage keeps of other origins. */
  freight: Freight[];
  /** Private to the promotion or task, and to its target; may be gone after a restart. */
  workDir: string;
  uiBaseUrl: string;
  logger: LoggerService;
  /** Aborted when the promotion is aborted or its worker must stop. */
  signal: AbortSignal;
  /** The same for every attempt at this step of this promotion or task. */
  idempotencyKey: string;
  /** 1 for the first. */
  attempt: number;
  /** ISO 8601: the first start of this step, whatever happened since. */
  startedAt: string;
  /**
   * What this step has put out last, unless it has failed since: while it is
   * running, or, where it is replayed, when it succeeded.
   */
  lastOutput?: Record<string, unknown>;
  /** The clock by which steps start, wait and time out. */
  now(): Date;
  /**
   * A copy without the secrets that the configuration may hold. What a result
   * tells is rid of them anyway; what is kept or told otherwise has to be.
   */
  withoutSecrets<T>(value: T): T;
  /**
   * The step has succeeded before and only has to rebuild the working
   * directory; what it returns is not recorded again.
   */
  replay: boolean;
  /**
   * To be awaited right before each outside effect: resolves while this worker
   * is sure to hold the work, and throws otherwise, so that a worker that was
   * overtaken does nothing any more. `outbound.fetch` asks it for all methods
   * that change something.
   */
  beforeEffect(): Promise<void>;
  outbound: Outbound;
}

/**
 * A condition of the stage that a step reports, such as `PullRequestOpen`. It
 * is told with the result, also with one that is `Running`, and stays until it
 * is reported again.
 *
 * @public
 */
export interface StepCondition {
  type: string;
  status: string;
  reason?: string;
  message?: string;
  url?: string;
  /** The one target that it is about; the whole stage if left out. */
  target?: string;
}

/**
 * What a step asks to be watched from its success on, for as long as its
 * freight is in the stage: a condition of the stage like those that the
 * document declares, and with their defaults.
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
   * The status with which it is over, such as `False` of a request that is open
   * until it is merged or closed. Until then it is watched also when other
   * freight has come to the stage.
   */
  until?: string;
  /**
   * Address of the one thing that it is about. It is over, too, once the
   * condition tells of another one.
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
      /** Counts with `Succeeded`. */
      healthChecks?: HealthCheck[];
      /** Trying again cannot help. */
      terminal?: boolean;
    }
  | {
      status: 'Running';
      message?: string;
      output?: TOutput;
      conditions?: StepCondition[];
      /** Revisions that the step has written so far. */
      left?: OutsideRevision[];
      /** Milliseconds after which it wants to be asked again. */
      retryAfterMs: number;
      /**
       * Idempotency key of an earlier step that found something which is no
       * longer so. Before this one is asked again, that step is done anew, and
       * so are those between that build the working directory or are `pure`.
       * Later steps read what they put out then.
       */
      redoFrom?: string;
    };

/**
 * Why steps take back what they have left open.
 *
 * @public
 */
export interface Withdrawal {
  /** A sentence for those who look after what is left. */
  message: string;
  /** The page that says more. */
  url?: string;
}

/** How steps have changed a file. @public */
export interface ChangedFile {
  /** The repository that it belongs to, without credentials. */
  repository: string;
  path: string;
  /** In the unified format of git. */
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
> {
  /** The kind's name, as in `uses: git-push`. */
  uses: string;
  description: string;
  schema: { config: z.ZodType<TConfig>; output?: z.ZodType<TOutput> };
  defaults?: {
    /** Milliseconds. */
    timeout?: number;
    errorThreshold?: number;
  };
  /** It builds the working directory, and is replayed when that is gone. */
  buildsWorkDir?: boolean;
  /**
   * It changes nothing: what it puts out follows from its configuration and the
   * working directory alone, and is asked for anew when these have changed.
   */
  pure?: boolean;
  /**
   * It changes what later steps are told of freight or pipeline, which is read
   * again once it has succeeded.
   */
  changesFacts?: boolean;
  /**
   * It may run in a preview, since it changes nothing but its working directory.
   * What it does there is thrown away.
   */
  preview?: boolean;
  /**
   * How the files that it has put into the working directory differ by now.
   * Asked at the end of a preview.
   */
  changedFiles?(context: StepContext<TConfig>): Promise<ChangedFile[]>;
  /**
   * The keys of the configuration that accept secrets. Defaults to all. Leave
   * out those that the step publishes, stores or evaluates.
   */
  secretFields?: string[];
  /**
   * The keys of the configuration that are published on a forge. Values that
   * expressions put into them are escaped for the given format.
   */
  forgeTextFields?: Record<string, 'markdown' | 'plain'>;
  /**
   * The files and folders whose content the step may reveal (`reads`), and those
   * that it fills from its configuration or from the former (`writes`). Used to
   * track secrets. Defaults to the whole working directory, if the step uses it.
   *
   * A step that declares this must not quote content in the message of a
   * success, nor, if it writes, in its output. No step may put content into
   * conditions, revisions or health checks.
   */
  files?(config: TConfig): { reads?: string[]; writes?: string[] };
  /** What it will reach with this configuration. */
  needs?(config: TConfig): OutboundNeeds;
  /** What of the configuration cannot come true where the step stands. */
  problems?(config: TConfig, place: StepPlace): StepProblem[];
  /**
   * @throws any error: counts towards the error threshold, unless terminal.
   */
  run(context: StepContext<TConfig>): Promise<StepResult<TOutput>>;
  /**
   * Takes back what the step has left open outside, such as a request that
   * people could still merge. Asked when the promotion or task ends without
   * success, for each step that was started, however that ended; perhaps more
   * than once. What was carried out stays. Also called after a success, when
   * another version supersedes it while the step's health check has not reached
   * its `until`.
   *
   * @returns conditions of the stage that are different by that
   */
  withdraw?(
    context: StepContext<TConfig>,
    withdrawal: Withdrawal,
  ): Promise<StepCondition[] | void>;
}

/**
 * Lets the compiler infer a runner's types from its schema.
 *
 * @public
 */
export function createStepRunner<
  TConfig,
  TOutput extends Record<string, unknown>,
>(runner: StepRunner<TConfig, TOutput>): StepRunner {
  return runner as unknown as StepRunner;
}
