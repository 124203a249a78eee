import {
  Landing,
  PromotedRevision,
  PromotionFacts,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { LoggerService } from '@backstage/backend-plugin-api';
import {
  ConditionWatch,
  Measurements,
  Promotion,
  StepChanges,
  StepRecord,
  TraceContext,
} from '@promotions/backstage-plugin-promotions-common';
import {
  CommitHistory,
  HealthCheck,
  Outbound,
  StepCondition,
  StepContext,
  StepRunner,
} from '@promotions/backstage-plugin-promotions-node';
import {
  PlannedMerge,
  PlannedPush,
  PlannedUpdate,
  PushContext,
  TaggedImage,
  TagTarget,
  WakeContext,
} from '@promotions/backstage-plugin-promotions-node/internal';
import { endStep } from '../../planner/steps/transitions';
import { GrantedSecrets } from '../../outbound';
import { LogLimits } from '../../database/steps/stepLogs';
import { TaskProgress } from '../../engine/commands/stageRuns/saveTaskProgress';
import { LeaseRef } from '../../engine/work/leaseRef';
import { HeldLeases } from '../leases/HeldLeases';
import { ResourceLeases } from '../leases/ResourceLeases';
import { LogSink } from '../logs/LogSink';
import { Mask } from '../secrets/Mask';
import { StepWriter } from './StepWriter';
import { Work } from '../../engine/work/work';
import { WorkDirs } from './WorkDirs';
import { EndPhase } from '../../engine/commands/promotions/endedEntry';

/**
 * The environment in which work runs. Any error that it throws ends the session,
 * and the next session resumes from the stored state.
 */
export interface WorkHost {
  now(): Date;
  runner(uses: string): StepRunner | undefined;
  /**
   * Loads the data that expressions and steps can read. Cached for the session.
   */
  facts(): Promise<PromotionFacts>;
  /** The component's present reference. The one in `facts` can predate a rename. */
  currentEntityRef?(): string | undefined;
  /** The stage's former names, except those that another stage has taken since. */
  formerNames?(): string[] | undefined;
  /**
   * Creates the outbound client of a step. It calls `beforeEffect` before side
   * effects.
   */
  outbound(
    facts: PromotionFacts,
    beforeEffect: () => Promise<void>,
    readOnly?: string,
  ): Outbound;
  histories?: readonly CommitHistory[];
  /** Returns what the pipeline's recent promotions wrote, newest first. */
  promotedRevisions?(pipelineId: string): Promise<PromotedRevision[]>;
  shippedChanges?: StepContext<unknown>['shippedChanges'];
  mergeBlockers?: PushContext['mergeBlockers'];
  isInGit?: PushContext['isInGit'];
  /** Absent in previews. */
  wake?: WakeContext['wake'];
  /**
   * Explains why the stage takes no work. Absent for a rollback and a preview.
   *
   * @param staysInEnvironment - whether the stage must still be in the environment of the plan
   */
  whyUndeclared?(staysInEnvironment: boolean): Promise<string | undefined>;
  earlierOutput?(step: StepRecord): Promise<StepRecord['output']>;
  upstreamOutputs?(
    step: StepRecord,
  ): ReturnType<NonNullable<StepContext<unknown>['upstreamOutputs']>>;
  previousOutputs?(step: StepRecord): Promise<Array<Record<string, unknown>>>;
  /**
   * Returns the secrets that are currently granted to the pipeline's entity.
   */
  secrets(readOnly?: string): Promise<GrantedSecrets>;
  /**
   * Converts a step's health checks to watches.
   *
   * @throws TerminalError if one is invalid
   */
  watches(facts: PromotionFacts, checks: HealthCheck[]): ConditionWatch[];
  /**
   * Stores steps atomically.
   *
   * @throws LeaseLostError
   */
  saveSteps(steps: StepRecord[]): Promise<void>;
  /**
   * Stores the conditions that a step reports.
   *
   * @throws LeaseLostError
   */
  report(step: StepRecord, conditions: StepCondition[]): Promise<void>;
  /** Like `report`, but needs no lease, and only updates conditions with the same URL. */
  reportAfterWork?: WorkHost['report'];
  /** The stored diffs of the steps. Only promotions have them. */
  committedFiles?: {
    read(): Promise<StepChanges[]>;
    /** @throws LeaseLostError */
    save(changes: StepChanges): Promise<void>;
  };
  /**
   * Stores the final result.
   *
   * @throws LeaseLostError
   */
  finish(end: WorkEnd): Promise<void>;
  /**
   * Stores the measurements so far. Only tasks have it.
   *
   * @throws LeaseLostError
   */
  saveProgress?(progress: TaskProgress): Promise<void>;
  /**
   * See `StepContext.beforeEffect`. `despiteAbort` allows cleanup after an
   * abort.
   */
  beforeEffect(despiteAbort?: boolean): Promise<void>;
  /**
   * Checks now whether an abort was requested.
   *
   * @throws Halt if it was
   */
  checkAbort?(): Promise<void>;
  /** Absent in previews, which push nothing. */
  guard?: WriteGuard;
  /** Absent in previews. */
  lookUpTag?(
    pipelineId: string,
    image: TaggedImage,
  ): Promise<TagTarget | undefined>;
  /** The lease owner, for steps that write to the pipeline. */
  holder?: LeaseRef;
  /** Absent in previews, which have no side effects. */
  resourceLeases?: Pick<ResourceLeases, 'acquire'>;
  /** Access to finished promotions of the stage, to close their pull requests. */
  earlierWork?: {
    find(
      origins: string[],
      isCandidate: (watch: ConditionWatch) => boolean,
    ): Promise<EarlierWork[]>;
    /** A host for withdrawing their steps under this work's lease. */
    hostFor(work: Work): WorkHost;
  };
  /** Runs an attempt in its own tracing span. */
  traced?<T>(
    step: StepRecord,
    run: (trace: TraceContext | undefined) => Promise<T>,
  ): Promise<T>;
  log: LogSink;
  /** Aborted with a `Halt` when the session must end early. */
  halt: AbortSignal;
  /** Whether the worker is shutting down and must not start another step. */
  draining?(): boolean;
  /** Optional. Defaults to the built-in limits. */
  limits?: WorkLimits;
  /** Absolute path of the parent of all working directories. */
  workDirBase: string;
  uiBaseUrl: string;
  logger: LoggerService;
  /**
   * Time that a runner has to stop after its signal is aborted. Defaults to
   * 5,000.
   */
  graceMs?: number;
  /**
   * Initial delay of the exponential backoff for building a working directory.
   * Defaults to 1,000.
   */
  rebuildDelayMs?: number;
}

/** The checks of a step's writes. `PushGuard` implements and documents them. */
interface WriteGuard {
  beforePush(
    session: WorkSession,
    step: { index: number; mask: Mask; signal: AbortSignal },
    push: PlannedPush,
  ): Promise<void>;
  beforeMerge(
    session: WorkSession,
    index: number,
    merge: PlannedMerge,
  ): Promise<void>;
  beforeUpdate(
    session: WorkSession,
    index: number,
    update: PlannedUpdate,
  ): Promise<void>;
  holdsVersions(
    work: Work,
    target: string | undefined,
    commit: string,
  ): Promise<boolean | undefined>;
}

/** Size limits for the logs and outputs of steps. */
export interface WorkLimits extends LogLimits {
  /** Maximum size of a step's output, as JSON. */
  stepOutputBytes: number;
}

/** The final result of a promotion or task. */
export interface WorkEnd {
  phase: EndPhase;
  /** Undefined if everything succeeded. */
  message: string | undefined;
  /** The message without the names of steps. */
  cause?: string;
  /** Health checks that the steps registered. Applied only on success. */
  healthChecks: ConditionWatch[];
  desiredState?: Promotion['desiredState'];
  rollout?: Landing['rollout'];
  measurements?: Measurements;
}

/** The state of a worker while it runs the work under one lease. */
export interface WorkSession extends Work {
  host: WorkHost;
  facts: PromotionFacts;
  workDirs: WorkDirs;
  writer: StepWriter;
  leases: HeldLeases;
  /** Secret values to mask, even if their grant has since been revoked. */
  masked: Set<string>;
}

export async function createSession(
  work: Work,
  host: WorkHost,
): Promise<WorkSession> {
  const facts = await host.facts();
  return {
    ...work,
    steps: [...work.steps],
    host,
    facts,
    workDirs: new WorkDirs(host.workDirBase, work),
    writer: new StepWriter(async steps => {
      // The log comes first, so that a finished step always has all its lines.
      await host.log.flush();
      await host.saveSteps(steps);
    }),
    leases: new HeldLeases(host.resourceLeases),
    masked: new Set(),
  };
}

/** The fencing token of the first lease on a piece of work. */
const FIRST_FENCE = 1;

/**
 * Stores a step and updates the session. A pure step, and the success of one that
 * builds the working directory, are stored with the next write. That applies
 * only under the first lease: after a takeover each start is stored at once, to
 * detect a step that crashes the process.
 *
 * @throws LeaseLostError
 */
export async function save(
  session: WorkSession,
  step: StepRecord,
): Promise<void> {
  const { host, steps, writer } = session;
  const runner = host.runner(step.uses);
  const canWait =
    (runner?.pure || (step.state === 'Succeeded' && runner?.buildsWorkDir)) &&
    host.holder?.fence === FIRST_FENCE;
  await writer.save([step], canWait);
  steps[step.index] = step;
}

/** Stores steps in one transaction. @throws LeaseLostError */
export async function saveAll(
  session: WorkSession,
  steps: StepRecord[],
): Promise<void> {
  if (steps.length > 0) {
    await session.writer.save(steps);
  }
  for (const step of steps) {
    session.steps[step.index] = step;
  }
}

/**
 * Ends a step without calling its runner.
 *
 * @throws LeaseLostError
 */
export async function end(
  session: WorkSession,
  index: number,
  state: 'Skipped' | 'Aborted' | 'Errored',
  message: string,
): Promise<void> {
  await save(
    session,
    endStep(session.steps[index], state, message, session.host.now()),
  );
}

/** A finished promotion, and its steps whose pull request may still be open. */
export interface EarlierWork {
  work: Work;
  steps: StepRecord[];
}
