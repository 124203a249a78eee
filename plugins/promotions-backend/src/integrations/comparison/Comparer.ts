import { LoggerService } from '@backstage/backend-plugin-api';
import {
  CommitComparison,
  CommitHistory,
  isTerminal,
} from '@promotions/backstage-plugin-promotions-node';
import pLimit from 'p-limit';
import { resultWithin } from '@promotions/backstage-plugin-promotions-node/internal';
import { Outbounds, stagesOf } from '../../outbound';
import { withTimeout } from '../../lib/timeout';
import { messageOf } from '../../lib/messageOf';

/** Maximum number of repositories that are read concurrently. */
const MAX_CONCURRENCY = 4;
/** How many of them background reads may take, as after a bulk promotion. */
const MAX_BACKGROUND_CONCURRENCY = 2;
/**
 * Time to wait for a result. The read continues in the background afterwards.
 */
const MAX_WAIT_MS = 20_000;

export interface ComparerOptions {
  /** Returns the commit history providers that modules have registered. */
  histories(): readonly CommitHistory[];
  outboundFor: Outbounds['outboundFor'];
  /** Timeout for reading a repository. */
  timeoutMs: number;
  maxWaitMs?: number;
  logger: LoggerService;
}

/** Two commits of one repository, and the pipeline whose grants apply. */
export interface CompareRequest {
  snapshot: Parameters<typeof stagesOf>[0] & {
    entity: Record<string, unknown>;
  };
  repository: string;
  from: string;
  to: string;
  limit: number;
  paths?: string[];
}

/**
 * The commits in between, or a message that explains why they are unavailable.
 */
export type Comparison =
  | CommitComparison
  | {
      message: string;
      /** Set while the repository is still being read. */
      unfinished?: true;
      /** Set if the read failed, but may succeed later. */
      transient?: true;
    };

/**
 * Lists the commits between two revisions through modules, using the pipeline's
 * grants.
 */
export class Comparer {
  readonly #limit = pLimit(MAX_CONCURRENCY);
  readonly #backgroundLimit = pLimit(MAX_BACKGROUND_CONCURRENCY);
  readonly #stopped = new AbortController();

  constructor(private readonly options: ComparerOptions) {}

  stop(): void {
    this.#stopped.abort();
  }

  /** Never throws. */
  async compare(request: CompareRequest): Promise<Comparison> {
    const { maxWaitMs = MAX_WAIT_MS } = this.options;
    const found = this.#limit(() => this.#query(request));
    return (
      (await resultWithin(maxWaitMs, found)) ?? {
        message: 'The commits are still loading. Try again in a minute.',
        unfinished: true,
      }
    );
  }

  /** Like {@link compare}, but waits until the repository is read. */
  compareInBackground(request: CompareRequest): Promise<Comparison> {
    return this.#backgroundLimit(() => this.#limit(() => this.#query(request)));
  }

  async #query({ snapshot, ...query }: CompareRequest): Promise<Comparison> {
    const { histories, outboundFor, timeoutMs, logger } = this.options;
    const providers = histories().filter(history => history.compare);
    try {
      for (const history of providers) {
        const outbound = outboundFor(snapshot.entity, {
          for: stagesOf(snapshot),
        });
        const found = await withTimeout(
          timeoutMs,
          signal => history.compare!({ ...query, outbound, signal, logger }),
          this.#stopped.signal,
        );
        if (found) {
          return found;
        }
      }
    } catch (error) {
      if (isTerminal(error)) {
        return { message: messageOf(error) };
      }
      logger.warn(
        `Failed to compare commits of ${query.repository}`,
        error as Error,
      );
      return {
        message: 'Failed to read the commits. Try again later.',
        transient: true,
      };
    }
    return {
      message:
        providers.length > 0
          ? 'Cannot compare: the repository no longer has both commits.'
          : 'Commits are unavailable: the git module is not installed. Ask an administrator to install it.',
    };
  }
}
