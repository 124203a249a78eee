import { LoggerService } from '@backstage/backend-plugin-api';
import { PipelineSnapshot } from '@promotions/backstage-plugin-promotions-common/engine';
import { EngineSnapshot } from '../../engine/changePipeline';
import { resultWithin } from '../../lib/timeout';
import { findProblems, PreflightDependencies, Problems } from './findProblems';

/** How long a result is reused. */
const MAX_AGE_MS = { healthy: 60_000, withProblems: 15_000 };
/** How long a read waits for a check. A slower check serves later reads. */
const MAX_WAIT_MS = 2_000;
const RECHECK_MS = 45_000;

interface Check {
  /** When the checked document took effect. */
  document?: string;
  /** Absent while the check runs. */
  finishedAt?: number;
  /** By stage name, filled as the stages' checks finish. */
  problems: Map<string, Problems>;
  /** Resolves when the check finishes, or after `MAX_WAIT_MS`. */
  waited?: Promise<unknown>;
  timer?: NodeJS.Timeout;
}

interface Options extends PreflightDependencies {
  now(): Date;
  logger: LoggerService;
  wake(pipelineId: string): void;
}

/** Caches the preflight checks of each pipeline, and runs them on demand. */
export class SetupChecker {
  readonly #checks = new Map<string, Check>();
  readonly #stopped = new AbortController();

  constructor(private readonly options: Options) {}

  stop(): void {
    this.#stopped.abort();
    this.#checks.forEach(({ timer }) => clearTimeout(timer));
  }

  async problemsOf(
    snapshot: EngineSnapshot,
  ): Promise<PipelineSnapshot['setupProblems']> {
    if (snapshot.summary.state === 'Archived') {
      return undefined;
    }
    const cached = this.#checks.get(snapshot.pipelineId);
    const check =
      cached && this.#isFresh(cached, snapshot)
        ? cached
        : this.#start(snapshot, cached);
    await check.waited;
    return check.problems.size > 0
      ? Object.fromEntries(check.problems)
      : undefined;
  }

  #isFresh(check: Check, { summary, readOptions }: EngineSnapshot): boolean {
    const { document, problems, finishedAt } = check;
    if (document !== summary.document.inForceSince) {
      return false;
    }
    if (finishedAt === undefined) {
      return true;
    }
    // A promotion is never refused on a cached result.
    const found = [...problems.values()].flat();
    const mayRefuse = !readOptions?.forDisplay && found.some(it => it.blocks);
    const maxAge = MAX_AGE_MS[found.length > 0 ? 'withProblems' : 'healthy'];
    return !mayRefuse && this.options.now().getTime() - finishedAt < maxAge;
  }

  #start(snapshot: EngineSnapshot, previous?: Check): Check {
    const document = snapshot.summary.document.inForceSince;
    // A known problem stays until a slow check of the same document ends.
    const known = previous?.document === document ? previous?.problems : [];
    const check: Check = { document, problems: new Map(known) };
    clearTimeout(previous?.timer);
    check.waited = resultWithin(MAX_WAIT_MS, this.#run(check, snapshot));
    this.#checks.set(snapshot.pipelineId, check);
    return check;
  }

  async #run(check: Check, snapshot: EngineSnapshot): Promise<void> {
    const { options } = this;
    const { signal } = this.#stopped;
    const hadProblems = check.problems.size > 0;
    await Promise.all(
      snapshot.pipeline.stages.map(async stage => {
        const found = await findProblems(
          options,
          snapshot,
          stage,
          signal,
        ).catch(error => {
          options.logger.warn(
            `Failed to check the setup of ${stage.name}`,
            error,
          );
          return [];
        });
        if (found.length > 0) {
          check.problems.set(stage.name, found);
        } else {
          check.problems.delete(stage.name);
        }
      }),
    );
    check.finishedAt = options.now().getTime();
    if ((hadProblems || check.problems.size > 0) && !signal.aborted) {
      // Nothing reports a fix, so a pass must check again for waiting promotions.
      const wake = () => options.wake(snapshot.pipelineId);
      check.timer = setTimeout(
        wake,
        check.problems.size > 0 ? RECHECK_MS : 0,
      ).unref();
    }
  }
}
