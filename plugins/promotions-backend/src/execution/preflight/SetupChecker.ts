import { LoggerService } from '@backstage/backend-plugin-api';
import { Stage } from '@promotions/backstage-plugin-promotions-common';
import {
  resultWithin,
  Cache,
} from '@promotions/backstage-plugin-promotions-node/internal';
import { findProblems, PreflightDependencies, Problems } from './findProblems';
import { EngineSnapshot } from '../../engine/administration/rules';

/** How long a result is reused. */
const MAX_AGE_MS = { healthy: 60_000, withProblems: 15_000 };
/**
 * How long a caller waits for a check. Longer if the previous result blocks the
 * stage, because after a timeout that result applies, and refuses the user's request.
 */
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
  readonly #stopped = new AbortController();

  constructor(private readonly options: Options) {}

  stop(): void {
    this.#stopped.abort();
  }

  /** Returns the stored results, and starts no check. */
  problemsOf(snapshot: EngineSnapshot): EngineSnapshot['setupProblems'] {
    return Object.fromEntries(
      snapshot.pipeline.stages
        .map(it => [it.name, distinct(this.#cached(snapshot, it))] as const)
        .filter(([, problems]) => problems.length > 0),
    );
  }

  /** Waits for the first check of each stage's document, or for a new one. */
  async check(
    snapshot: EngineSnapshot,
    stages: readonly Stage[],
    { again = false } = {},
  ): Promise<void> {
    await Promise.all(
      stages.map(stage =>
        again
          ? this.#start(snapshot, stage).settledOrTimedOut
          : (this.#cached(snapshot, stage) ?? this.#start(snapshot, stage))
              .first,
      ),
    );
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
      check.problems = found.map(
        (it, at) => it.problems ?? check.problems[at] ?? [],
      );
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
function distinct(check: Check | undefined): Problems {
  return (check?.problems ?? [])
    .flat()
    .sort((a, b) => Number(b.blocks) - Number(a.blocks))
    .filter(
      (it, at, all) =>
        all.findIndex(({ message }) => message === it.message) === at,
    );
}
