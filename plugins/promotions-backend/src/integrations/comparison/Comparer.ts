import { LoggerService } from '@backstage/backend-plugin-api';
import {
  CommitComparison,
  CommitHistory,
  isTerminal,
} from '@promotions/backstage-plugin-promotions-node';
import pLimit from 'p-limit';
import { Outbounds, stagesOf } from '../../outbound';
import { ifInTime, within } from '../../lib/inTime';
import { messageOf } from '../../lib/messageOf';

/** Maximum number of repositories that are read concurrently. */
const AT_ONCE = 4;
/**
 * Time to wait for a result. The read continues in the background afterwards.
 */
const PATIENCE_MS = 20_000;

export interface ComparerOptions {
  /** Returns the commit history providers that modules have registered. */
  known(): readonly CommitHistory[];
  outboundFor: Outbounds['outboundFor'];
  /** Timeout for reading a repository. */
  timeoutMs: number;
  patienceMs?: number;
  logger: LoggerService;
}

/** Two commits of one repository, and the pipeline whose grants apply. */
export interface Compared {
  snapshot: Parameters<typeof stagesOf>[0] & {
    entity: Record<string, unknown>;
  };
  repository: string;
  from: string;
  to: string;
  limit: number;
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
    };

/**
 * Lists the commits between two revisions through modules, using the pipeline's
 * grants.
 */
export class Comparer {
  readonly #turn = pLimit(AT_ONCE);
  readonly #stopped = new AbortController();

  constructor(private readonly options: ComparerOptions) {}

  stop(): void {
    this.#stopped.abort();
  }

  /** Never throws. */
  async compare(compared: Compared): Promise<Comparison> {
    const { patienceMs = PATIENCE_MS } = this.options;
    const found = this.#turn(() => this.#ask(compared));
    return (
      (await ifInTime(patienceMs, found)) ?? {
        message: 'The commits are still loading. Try again in a minute.',
        unfinished: true,
      }
    );
  }

  async #ask({ snapshot, ...query }: Compared): Promise<Comparison> {
    const { known, outboundFor, timeoutMs, logger } = this.options;
    const able = known().filter(history => history.compare);
    try {
      for (const history of able) {
        const outbound = outboundFor(snapshot.entity, {
          for: stagesOf(snapshot),
        });
        const found = await within(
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
      return { message: 'Failed to read the commits. Try again later.' };
    }
    return {
      message:
        able.length > 0
          ? 'Cannot compare: the repository no longer has both commits.'
          : 'Commits are unavailable: the git module is not installed. Ask an administrator to install it.',
    };
  }
}
