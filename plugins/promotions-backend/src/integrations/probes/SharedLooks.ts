import { LoggerService } from '@backstage/backend-plugin-api';
import DataLoader from 'dataloader';
import { hash } from 'node:crypto';
import {
  ProbeAsk,
  ProbeClaim,
  ProbeOutcome,
  Store,
} from '../../database/Store';
import { Gathering } from '../watcher/Gathering';

/** Something outside that every replica knows how to look at. */
export interface SharedLook extends Omit<ProbeAsk, 'definition'> {
  /** What is asked: when that changes, it is asked at once. */
  asks: unknown;
  /**
   * Until the next one, where nothing comes in between: of who has taken it and
   * does not end it, others take it over after that.
   */
  holdMs: number;
}

/** A look that was taken. */
export type TakenLook = Extract<ProbeClaim, { hold: number }>;

/** Wait so long when the store cannot be asked. */
const RETRY_MS = 10_000;
/** Statements grow with what they are about. */
const MOST_TOGETHER = 1_000;

/**
 * Looks that several replicas would make, made by one of them. When the next
 * one is due, and how many have failed in a row, is known to all. What is asked
 * at the same time is taken together, by one statement.
 */
export class SharedLooks {
  readonly #claims: DataLoader<ProbeAsk, ProbeClaim>;
  readonly #outcomes: DataLoader<ProbeOutcome, true>;

  constructor(
    private readonly options: {
      access: {
        store: Pick<Store, 'claimProbes' | 'settleProbes' | 'makeProbesDue'>;
        now(): Date;
      };
      logger: LoggerService;
      gathering: Gathering;
    },
  ) {
    const { access, gathering } = options;
    const shared = { cache: false, maxBatchSize: MOST_TOGETHER };
    this.#claims = new DataLoader(
      async asked =>
        this.#orRetried(asked, () =>
          access.store.claimProbes([...asked], access.now()),
        ),
      shared,
    );
    this.#outcomes = new DataLoader(
      async outcomes => {
        await this.#orRetried([], async () => {
          await access.store.settleProbes([...outcomes], access.now());
          return [];
        });
        return outcomes.map(() => true);
      },
      { ...shared, batchScheduleFn: gathering.schedule },
    );
  }

  /**
   * Looks, if it is due and nobody else does. Never throws.
   *
   * @param make - gets how many looks have failed in a row; undefined when there
   * is nothing to look at any more
   * @returns when to try again; undefined when there is nothing to look at
   */
  async look(
    { asks, ...ref }: SharedLook,
    make: (
      taken: TakenLook,
    ) => Promise<{ failures: number; inMs: number } | undefined>,
  ): Promise<{ nextInMs: number } | undefined> {
    const claim = await this.#claims.load({
      ...ref,
      definition: hash('sha256', JSON.stringify(asks)),
    });
    if ('dueInMs' in claim) {
      return { nextInMs: claim.dueInMs };
    }
    const begun = performance.now();
    const next = await make(claim).catch(error => {
      this.options.logger.warn(`Checking ${ref.key} failed`, error);
      return { failures: claim.failures + 1, inMs: RETRY_MS };
    });
    if (!next) {
      return undefined;
    }
    const { failures, inMs } = next;
    if (failures === claim.failures && inMs === ref.holdMs) {
      return { nextInMs: Math.max(0, inMs - (performance.now() - begun)) };
    }
    const { pipelineId, key } = ref;
    await this.#outcomes.load({ pipelineId, key, hold: claim.hold, ...next });
    return { nextInMs: inMs };
  }

  /** All looks of the stage are due at once. Never throws. */
  async wake(pipelineId: string, stage: string): Promise<void> {
    const { access, logger } = this.options;
    try {
      await access.store.makeProbesDue(pipelineId, stage, access.now());
    } catch (error) {
      logger.warn(
        `The conditions of stage ${stage} are checked later`,
        error as Error,
      );
    }
  }

  /** Where the store does not answer, all of it is due again in a while. */
  async #orRetried(
    asked: readonly unknown[],
    work: () => Promise<ProbeClaim[]>,
  ): Promise<ProbeClaim[]> {
    try {
      return await work();
    } catch (error) {
      this.options.logger.warn(
        'The replicas could not agree who checks what; it is tried again',
        error as Error,
      );
      return asked.map(() => ({ dueInMs: RETRY_MS }));
    }
  }
}
