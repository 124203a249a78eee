import { LoggerService } from '@backstage/backend-plugin-api';
import { Stage } from '@promotions/backstage-plugin-promotions-common';
import { PipelineSnapshot } from '@promotions/backstage-plugin-promotions-common/engine';
import { Cache } from '@promotions/backstage-plugin-promotions-node/engine';
import { EngineSnapshot } from '../../engine/changePipeline';
import { resultWithin } from '../../lib/timeout';
import { findProblems, PreflightDependencies, Problems } from './findProblems';

/** How long a result is reused. */
const MAX_AGE_MS = { healthy: 60_000, withProblems: 15_000 };
/** Longer while blocked, because the cached result would refuse the user. */
const MAX_WAIT_MS = { ready: 2_000, blocked: 15_000 };
/** Estimated memory of a check with its promises. */
const CHECK_BYTES = 400;

interface Check {
  /** When the checked document took effect. */
  inForceSince?: string;
  /** Absent while the check runs. */
  finishedAt?: number;
  /** By step. Those of the previous check, until this one finishes. */
  problems: Problems[];
  settledOrTimedOut?: Promise<unknown>;
  /** `settledOrTimedOut` of the document's first check. */
  first?: Promise<unknown>;
}

interface Options extends PreflightDependencies {
  now(): Date;
  logger: LoggerService;
  wake(pipelineId: string): void;
}

/** Caches the preflight checks of each stage, and runs them on demand. */
export class SetupChecker {
  readonly #checks = new Cache<Check>();
  /** Keyed by `recheckSetup`, so that the reads of one command share a check. */
  readonly #rechecks = new WeakMap<object, Check>();
  readonly #stopped = new AbortController();

  constructor(private readonly options: Options) {}

  stop(): void {
    this.#stopped.abort();
  }

  /** Waits only for the first check of a document, and for `recheckSetup`. */
  async problemsOf(
    snapshot: EngineSnapshot,
  ): Promise<PipelineSnapshot['setupProblems']> {
    const { summary, pipeline, readOptions } = snapshot;
    if (summary.state === 'Archived') {
      return undefined;
    }
    if (readOptions?.forDisplay) {
      this.refresh(snapshot, pipeline.stages);
    }
    const recheck = readOptions?.recheckSetup;
    const all = await Promise.all(
      pipeline.stages.map(async stage => {
        let check: Check;
        if (recheck?.stage === stage.name) {
          check = this.#rechecks.get(recheck) ?? this.#start(snapshot, stage);
          this.#rechecks.set(recheck, check);
          await check.settledOrTimedOut;
        } else {
          check = this.#cached(snapshot, stage) ?? this.#start(snapshot, stage);
          await check.first;
        }
        return [stage.name, distinct(check)] as const;
      }),
    );
    const found = all.filter(([, problems]) => problems.length > 0);
    return found.length > 0 ? Object.fromEntries(found) : undefined;
  }

  /** Replaces the stages' expired results in the background. */
  refresh(snapshot: EngineSnapshot, stages: readonly Stage[]): void {
    const now = this.options.now().getTime();
    for (const stage of stages) {
      const { finishedAt = now, problems = [] } =
        this.#cached(snapshot, stage) ?? {};
      const isHealthy = problems.flat().every(it => it.isUnchecked);
      const state = isHealthy ? 'healthy' : 'withProblems';
      if (now - finishedAt >= MAX_AGE_MS[state]) {
        this.#start(snapshot, stage);
      }
    }
  }

  #cached({ pipelineId, summary }: EngineSnapshot, { name }: Stage) {
    const check = this.#checks.get(`${pipelineId}/${name}`);
    return check?.inForceSince === summary.document.inForceSince
      ? check
      : undefined;
  }

  #start(snapshot: EngineSnapshot, stage: Stage): Check {
    const previous = this.#cached(snapshot, stage);
    const check: Check = {
      inForceSince: snapshot.summary.document.inForceSince,
      problems: previous?.problems ?? [],
    };
    check.settledOrTimedOut = resultWithin(
      MAX_WAIT_MS[isBlocked(check) ? 'blocked' : 'ready'],
      this.#run(check, snapshot, stage),
    );
    check.first = previous?.first ?? check.settledOrTimedOut;
    this.#checks.set(
      `${snapshot.pipelineId}/${stage.name}`,
      check,
      CHECK_BYTES,
    );
    return check;
  }

  async #run(check: Check, snapshot: EngineSnapshot, stage: Stage) {
    const { options } = this;
    const { signal } = this.#stopped;
    const wasBlocked = isBlocked(check);
    try {
      const found = await findProblems(options, snapshot, stage, signal);
      // An outage neither reveals a problem nor proves that one was fixed.
      check.problems = found.map((it, at) => it ?? check.problems[at] ?? []);
    } catch (error) {
      const message = `Failed to check the setup of ${stage.name}`;
      options.logger.warn(message, error as Error);
    }
    check.finishedAt = options.now().getTime();
    if (wasBlocked && !isBlocked(check) && !signal.aborted) {
      options.wake(snapshot.pipelineId);
    }
  }
}

function isBlocked({ problems }: Check): boolean {
  return problems.flat().some(({ blocks }) => blocks);
}

/** Lists each message once, blocking problems first. */
function distinct({ problems }: Check): Problems {
  return problems
    .flat()
    .sort((a, b) => Number(b.blocks) - Number(a.blocks))
    .filter(
      (it, at, all) =>
        all.findIndex(({ message }) => message === it.message) === at,
    );
}
