import { LoggerService } from '@backstage/backend-plugin-api';
import DataLoader from 'dataloader';
import { hash } from 'node:crypto';
import {
  ProbeRequest,
  ProbeClaim,
  ProbeOutcome,
  Store,
} from '../../database/Store';
import { WriteBatcher } from '../../lib/WriteBatcher';

/** A poll that any replica can run. */
export interface SharedPoll extends Omit<ProbeRequest, 'definition'> {
  /** The definition of the poll. A change makes it due immediately. */
  definition: unknown;
  /**
   * Lease duration. Another replica takes over when it expires. Also the
   * default delay until the next poll.
   */
  holdMs: number;
}

export type ClaimedPoll = Extract<ProbeClaim, { hold: number }>;

/** Retry delay after a store error. */
const RETRY_MS = 10_000;
/** Limits the size of SQL statements. */
const MAX_BATCH_SIZE = 1_000;

/**
 * Ensures that only one replica runs each poll. The due time and the number of
 * consecutive failures are shared through the store. Concurrent claims are
 * batched.
 */
export class PollCoordinator {
  readonly #claims: DataLoader<ProbeRequest, ProbeClaim>;
  readonly #outcomes: DataLoader<ProbeOutcome, true>;
  readonly #wakes: DataLoader<{ pipelineId: string; stage: string }, true>;

  constructor(
    private readonly options: {
      access: {
        store: Pick<Store, 'claimProbes' | 'settleProbes' | 'makeProbesDue'>;
        now(): Date;
      };
      logger: LoggerService;
      batcher: WriteBatcher;
    },
  ) {
    const { access, batcher } = options;
    const shared = { cache: false, maxBatchSize: MAX_BATCH_SIZE };
    this.#claims = new DataLoader(
      async requests =>
        this.#orRetryLater(requests, () =>
          access.store.claimProbes([...requests], access.now()),
        ),
      shared,
    );
    this.#wakes = new DataLoader(async stages => {
      await access.store.makeProbesDue(stages, access.now());
      return stages.map(() => true);
    }, shared);
    this.#outcomes = new DataLoader(
      async outcomes => {
        await this.#orRetryLater([], async () => {
          await access.store.settleProbes([...outcomes], access.now());
          return [];
        });
        return outcomes.map(() => true);
      },
      { ...shared, batchScheduleFn: batcher.schedule },
    );
  }

  /**
   * Runs the poll if it is due and no other replica has the lease. Never
   * throws.
   *
   * @param run - receives the claimed lease, and returns undefined to stop
   * polling
   * @returns the delay until the next attempt, or undefined to stop polling
   */
  async poll(
    { definition, ...ref }: SharedPoll,
    run: (
      claim: ClaimedPoll,
    ) => Promise<{ failures: number; inMs: number } | undefined>,
  ): Promise<{ nextInMs: number } | undefined> {
    const claim = await this.#claims.load({
      ...ref,
      definition: hash('sha256', JSON.stringify(definition)),
    });
    if ('dueInMs' in claim) {
      return { nextInMs: claim.dueInMs };
    }
    const startedAt = performance.now();
    const next = await run(claim).catch(error => {
      this.options.logger.warn(`Failed to poll ${ref.key}`, error);
      return { failures: claim.failures + 1, inMs: RETRY_MS };
    });
    if (!next) {
      return undefined;
    }
    const { failures, inMs } = next;
    if (failures === claim.failures && inMs === ref.holdMs) {
      return { nextInMs: Math.max(0, inMs - (performance.now() - startedAt)) };
    }
    const { pipelineId, key } = ref;
    await this.#outcomes.load({ pipelineId, key, hold: claim.hold, ...next });
    return { nextInMs: inMs };
  }

  /** Makes all polls of the stage due immediately. Never throws. */
  async wake(pipelineId: string, stage: string): Promise<void> {
    const { logger } = this.options;
    try {
      await this.#wakes.load({ pipelineId, stage });
    } catch (error) {
      logger.warn(
        `Failed to trigger the probes of stage ${stage}; they will run on schedule`,
        error as Error,
      );
    }
  }

  /** If the store fails, reschedules all polls after the retry delay. */
  async #orRetryLater(
    requests: readonly unknown[],
    work: () => Promise<ProbeClaim[]>,
  ): Promise<ProbeClaim[]> {
    try {
      return await work();
    } catch (error) {
      this.options.logger.warn(
        'Failed to update poll leases; retrying',
        error as Error,
      );
      return requests.map(() => ({ dueInMs: RETRY_MS }));
    }
  }
}
