import { LoggerService } from '@backstage/backend-plugin-api';
import { HistoryQuestion } from '@promotions/backstage-plugin-promotions-common/engine';
import {
  CommitHistory,
  isTerminal,
} from '@promotions/backstage-plugin-promotions-node';
import { LRUCache } from 'lru-cache';
import { Outbounds, stagesOf } from '../../outbound';
import { Store } from '../../database/Store';
import { inTime } from '../../lib/inTime';

/** Pipelines whose answers are remembered; who is forgotten is asked anew. */
const MOST_PIPELINES = 10_000;
/** Reports of one pipeline that are waited for, and then some. */
const MOST_COMMITS = 100;

/** What {@link Histories} needs. */
export interface HistoriesOptions {
  store: Pick<Store, 'readSnapshot'>;
  /** Those that modules bring. */
  known(): readonly CommitHistory[];
  outboundFor: Outbounds['outboundFor'];
  /** There is an answer for the pipeline. */
  answered(pipelineId: string): void;
  timeoutMs: number;
  logger: LoggerService;
}

type Answers = Record<string, string[]>;

/**
 * Finds out whether a commit that was reported holds what was promoted. Answers
 * never change, and what came of them is stored by the pass that uses them; so
 * they are only kept in memory, and each replica finds out for itself.
 */
export class Histories {
  readonly #answers = new LRUCache<string, Answers>({ max: MOST_PIPELINES });
  readonly #asking = new Map<string, AbortController>();

  constructor(private readonly options: HistoriesOptions) {}

  answersFor(pipelineId: string): Answers | undefined {
    return this.#answers.get(pipelineId);
  }

  /** Asks what is not being asked already. Never throws. */
  ask(pipelineId: string, questions: readonly HistoryQuestion[]): void {
    for (const question of questions) {
      const key = `${pipelineId} ${question.commit}`;
      if (!this.#asking.has(key)) {
        const controller = new AbortController();
        this.#asking.set(key, controller);
        void this.#ask(pipelineId, question, controller.signal).finally(() =>
          this.#asking.delete(key),
        );
      }
    }
  }

  stop(): void {
    this.#asking.forEach(controller => controller.abort());
  }

  async #ask(
    pipelineId: string,
    question: HistoryQuestion,
    stopped: AbortSignal,
  ): Promise<void> {
    const { logger, timeoutMs, answered } = this.options;
    try {
      const held = await inTime(
        timeoutMs,
        `No answer within ${timeoutMs} ms.`,
        signal => this.#find(pipelineId, question, signal),
        stopped,
      );
      this.#remember(pipelineId, question.commit, held);
      answered(pipelineId);
    } catch (error) {
      // The pass that finds it unanswered asks again.
      logger.warn(
        `The history of the reported commit ${question.commit} could not be searched`,
        error as Error,
      );
    }
  }

  /** By repository: what cannot be had of one says nothing about the others. */
  async #find(
    pipelineId: string,
    { commit, among }: HistoryQuestion,
    signal: AbortSignal,
  ): Promise<string[]> {
    const { store, known, outboundFor, logger } = this.options;
    const snapshot = await store.readSnapshot(pipelineId, { freightLimit: 1 });
    if (!snapshot) {
      return [];
    }
    const held: string[] = [];
    for (const repository of new Set(among.map(one => one.repository))) {
      const own = among.filter(one => one.repository === repository);
      for (const history of known()) {
        const query = {
          repository,
          commit,
          among: [...new Set(own.map(one => one.commit))],
          outbound: outboundFor(snapshot.entity, {
            for: stagesOf(snapshot),
          }),
          signal,
          logger,
        };
        signal.throwIfAborted();
        held.push(...(await history.held(query).catch(unlessTerminal)));
      }
    }
    return held;
  }

  #remember(pipelineId: string, commit: string, held: string[]) {
    const before = Object.entries(this.#answers.get(pipelineId) ?? {});
    this.#answers.set(
      pipelineId,
      Object.fromEntries([...before.slice(1 - MOST_COMMITS), [commit, held]]),
    );
  }
}

/** What is not granted, or not there, holds nothing. */
function unlessTerminal(error: unknown): string[] {
  if (isTerminal(error)) {
    return [];
  }
  throw error;
}
