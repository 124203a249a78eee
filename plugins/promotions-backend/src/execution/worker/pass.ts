import { LoggerService } from '@backstage/backend-plugin-api';
import {
  ConditionWatch,
  Promotion,
  PromotionPhase,
  StepRecord,
  TraceContext,
} from '@promotions/backstage-plugin-promotions-common';
import {
  endStep,
  PromotionFacts,
} from '@promotions/backstage-plugin-promotions-common/engine';
import {
  CommitHistory,
  HealthCheck,
  Outbound,
  StepCondition,
  StepRunner,
} from '@promotions/backstage-plugin-promotions-node';
import { GrantedSecrets } from '../../outbound';
import { LogLimits } from '../../database/promotions/stepLogs';
import { Holder } from '../../engine/work/holder';
import { LogSink } from '../logs/LogSink';
import type { EarlierWork } from '../pullRequests/staleRequests';
import { StepWriter } from './StepWriter';
import { Work } from '../../engine/work/work';
import { WorkDirs } from '../workDirs/WorkDirs';

/** How work ends. */
export type EndPhase = Exclude<PromotionPhase, 'Pending' | 'Running'>;

/**
 * What work needs from whoever runs it. Whatever it throws ends the pass; the
 * next one goes on from what was stored.
 */
export interface WorkHost {
  now(): Date;
  /** The kinds of steps that there are. */
  runner(uses: string): StepRunner | undefined;
  /** What expressions and steps are told about; asked once a pass. */
  facts(): Promise<PromotionFacts>;
  /** What the steps may reach; changes something only after `beforeEffect`. */
  outbound(
    facts: PromotionFacts,
    beforeEffect: () => Promise<void>,
    readOnly?: string,
  ): Outbound;
  histories?: readonly CommitHistory[];
  /** The secrets that are granted to the pipeline's entity as it is now. */
  secrets(readOnly?: string): Promise<GrantedSecrets>;
  /** What is watched for a step. @throws TerminalError for what cannot be */
  watches(facts: PromotionFacts, checks: HealthCheck[]): ConditionWatch[];
  /** Stores steps, all of them or none. @throws LeaseLostError */
  saveSteps(steps: StepRecord[]): Promise<void>;
  /** Makes conditions known that a step reports. @throws LeaseLostError */
  report(step: StepRecord, conditions: StepCondition[]): Promise<void>;
  /** Ends the work. @throws LeaseLostError */
  finish(end: WorkEnd): Promise<void>;
  /** See `StepContext.beforeEffect`; also once it was aborted, if told so. */
  beforeEffect(despiteAbort?: boolean): Promise<void>;
  /** By which lease it is run; for steps that write to the pipeline itself. */
  holder?: Holder;
  /** Access to finished promotions of the stage, to close their pull requests. */
  earlierWork?: {
    find(
      origins: string[],
      isCandidate: (watch: ConditionWatch) => boolean,
    ): Promise<EarlierWork[]>;
    /** A host for withdrawing their steps under this work's lease. */
    hostFor(work: Work): WorkHost;
  };
  /** Runs an attempt within a span of its own; without it there is none. */
  traced?<T>(
    step: StepRecord,
    run: (trace: TraceContext | undefined) => Promise<T>,
  ): Promise<T>;
  /** Where what steps write is kept. */
  log: LogSink;
  /** Aborted with a `Halt` when the pass has to end early. */
  halt: AbortSignal;
  /** Whether to leave off before the next step, for another worker. */
  draining?(): boolean;
  /** How much is kept; what is left out is as by default. */
  limits?: WorkLimits;
  /** Absolute; working directories lie below it. */
  workDirBase: string;
  uiBaseUrl: string;
  logger: LoggerService;
  /** Milliseconds that a runner has to stop when it is told to; default 5,000. */
  graceMs?: number;
  /**
   * Milliseconds before building a working directory is tried again, doubled
   * each time; default 1,000.
   */
  rebuildDelayMs?: number;
}

/** How much is kept of what steps write and answer. */
export interface WorkLimits extends LogLimits {
  /** Bytes of JSON that the output of a step may have. */
  stepOutputBytes: number;
}

/** How work has ended. */
export interface WorkEnd {
  phase: EndPhase;
  /** One sentence; none for what has succeeded. */
  message: string | undefined;
  /** What its steps ask to be watched from now on; counts with success. */
  healthChecks: ConditionWatch[];
  desiredState?: Promotion['desiredState'];
}

/** What the parts of one pass share. */
export interface WorkPass extends Work {
  host: WorkHost;
  facts: PromotionFacts;
  workDirs: WorkDirs;
  written: StepWriter;
  /** Values of secrets that must not be seen, whoever grants them no more. */
  masked: Set<string>;
}

export async function passOf(work: Work, host: WorkHost): Promise<WorkPass> {
  const facts = await host.facts();
  return {
    ...work,
    steps: [...work.steps],
    host,
    facts,
    workDirs: new WorkDirs(host.workDirBase, work),
    written: new StepWriter(steps => host.saveSteps(steps)),
    masked: new Set(),
  };
}

/** The fence of who holds work first. */
const FIRST = 1;

/**
 * Stores a step, and remembers it. What changes nothing is stored with what
 * comes next, unless somebody has held the work before: a step that ends the
 * process is known by its start.
 *
 * @throws LeaseLostError
 */
export async function save(pass: WorkPass, step: StepRecord): Promise<void> {
  const { host, steps, written } = pass;
  const canWait =
    host.runner(step.uses)?.pure === true && host.holder?.fence === FIRST;
  await written.save([step], canWait);
  steps[step.index] = step;
}

/** Stores steps in one transaction. @throws LeaseLostError */
export async function saveAll(
  pass: WorkPass,
  steps: StepRecord[],
): Promise<void> {
  if (steps.length > 0) {
    await pass.written.save(steps);
  }
  for (const step of steps) {
    pass.steps[step.index] = step;
  }
}

/** Ends a step without asking its runner. @throws LeaseLostError */
export async function end(
  pass: WorkPass,
  index: number,
  state: 'Skipped' | 'Aborted' | 'Errored',
  message: string,
): Promise<void> {
  await save(pass, endStep(pass.steps[index], state, message, pass.host.now()));
}
