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

/** Repositories that are read at the same time. */
const AT_ONCE = 4;
/** For how long an answer is waited for; the reading itself goes on. */
const PATIENCE_MS = 20_000;

/** What {@link Comparer} needs. */
export interface ComparerOptions {
  /** Those that modules bring. */
  known(): readonly CommitHistory[];
  outboundFor: Outbounds['outboundFor'];
  /** Milliseconds after which reading a repository is given up. */
  timeoutMs: number;
  patienceMs?: number;
  logger: LoggerService;
}

/** The pipeline that asks, and two commits of one repository. */
export interface Compared {
  snapshot: Parameters<typeof stagesOf>[0] & {
    entity: Record<string, unknown>;
  };
  repository: string;
  from: string;
  to: string;
  limit: number;
}

/** What lies between the commits, or a sentence that says why it is not known. */
export type Comparison =
  | CommitComparison
  | {
      message: string;
      /** It is still being read. */
      unfinished?: true;
    };

/** Asks modules what lies between commits, by the grants of the pipeline. */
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
        message: 'The commits are still being read. Look again in a minute.',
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
        `The commits of ${query.repository} could not be compared`,
        error as Error,
      );
      return { message: 'The commits cannot be read now. Try again later.' };
    }
    return {
      message:
        able.length > 0
          ? 'The repository does not have both commits any more, so they cannot be compared.'
          : 'The commits are not known, because the git module is not installed. Ask an administrator to install it.',
    };
  }
}
