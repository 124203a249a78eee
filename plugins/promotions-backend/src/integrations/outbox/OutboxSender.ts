import { LoggerService } from '@backstage/backend-plugin-api';
import { backoffDelay } from '@promotions/backstage-plugin-promotions-common/internal';
import { isTerminal } from '@promotions/backstage-plugin-promotions-node';
import pLimit from 'p-limit';
import { setTimeout as sleep } from 'node:timers/promises';
import { OutboxEntry, Store } from '../../database/Store';
import { KeyedScheduler } from '../../lib/KeyedScheduler';
import { findResolution } from '../notifications/kinds';
import {
  Claim,
  Failure,
  idsOf,
  Settlements,
  toOutboxMessage,
} from './outboxParts';
import { withTimeout } from '../../lib/timeout';
import {
  OutboxMessage,
  TimelineMessage,
} from '../../database/types/outboxMessages';

/** Side effects of committed changes. Each may run more than once. */
export interface Effects {
  /** Signals the frontend that the pipeline has changed. */
  signal(pipelineId: string): Promise<void>;
  /** Publishes an event for other plugins. */
  publish(
    pipelineId: string,
    entry: TimelineMessage,
    entityRef: string | undefined,
  ): Promise<void>;
  /** Whether the entry may cause a notification. */
  concernsPeople(entry: OutboxMessage): boolean;
  /** Skips the audiences in `reached`, and adds those that it delivers to. */
  notify(
    pipelineId: string,
    entry: OutboxMessage,
    reached: Set<string>,
  ): Promise<void>;
}

export interface OutboxLimits {
  /** Maximum number of entries in flight. */
  batch: number;
  /**
   * Concurrency limit, applied separately to pipelines that publish events and
   * to notifications.
   */
  concurrency: number;
  /** Duration of the lease on claimed entries. */
  leaseMs: number;
  /** Interval for polling for entries left by other replicas. */
  pollMs: number;
  /** Timeout for sending one entry. */
  timeoutMs: number;
  /** Age at which a failing entry is dropped. */
  giveUpAfterMs: number;
}

export interface OutboxSenderOptions {
  store: Pick<
    Store,
    | 'hasOutboxEntries'
    | 'claimOutbox'
    | 'settleOutbox'
    | 'deferOutbox'
    | 'saveReachedAudiences'
  >;
  effects: Effects;
  /** ID of this worker, stored for debugging. */
  worker: string;
  now: () => Date;
  logger: LoggerService;
  limits: OutboxLimits;
  /** Called with the outcome of each attempt. */
  sent?: (kind: OutboxEntry['kind'], outcome: SendOutcome) => void;
}

type SendOutcome = 'sent' | 'failed' | 'given-up';

const BACKOFF = { initialMs: 1_000, maxMs: 5 * 60_000 };
/**
 * Age at which an entry with a terminal error is dropped. Until then, health
 * reports it as lag.
 */
const TERMINAL_GIVE_UP_MS = 10 * 60_000;
/** Batches entries that are written in quick succession. */
const CLAIM_INTERVAL_MS = 100;
const POLL_KEY = 'poll';

/**
 * Delivers outbox entries, after each write and by polling. An entry is deleted
 * only after it was sent, so delivery is at least once. Failures are retried
 * with exponential backoff.
 *
 * The events of a pipeline are sent in order, and a failed event blocks later
 * ones. Notifications do not block anything, but the end of a problem keeps its
 * place among those in flight.
 */
export class OutboxSender {
  readonly #scheduler = new KeyedScheduler(1);
  readonly #running = new Set<Promise<void>>();
  readonly #settlements;
  readonly #pipelines;
  readonly #notifications;
  readonly #sending = new Map<OutboxEntry, Promise<void>>();
  #inFlight = 0;
  /** Set if entries may be waiting for those in flight. */
  #hasBacklog = false;
  #isWoken = true;
  #stopped = false;

  constructor(private readonly options: OutboxSenderOptions) {
    this.#settlements = new Settlements(options.store);
    this.#pipelines = pLimit(options.limits.concurrency);
    this.#notifications = pLimit(options.limits.concurrency);
  }

  start() {
    this.#scheduler.set(POLL_KEY, () => this.#poll());
  }

  /** Call after a write, to poll immediately. */
  wake() {
    this.#isWoken = true;
    this.#scheduler.kick(POLL_KEY);
  }

  /** Waits for the entries in flight and releases the rest. */
  async stop() {
    this.#stopped = true;
    await this.#scheduler.stop();
    while (this.#running.size > 0) {
      await Promise.all(this.#running);
    }
  }

  async #poll() {
    const { batch, pollMs } = this.options.limits;
    this.#hasBacklog ||= this.#inFlight > 0;
    if (this.#inFlight < batch) {
      await this.#claim(batch - this.#inFlight);
      await sleep(CLAIM_INTERVAL_MS);
    }
    return { nextInMs: pollMs };
  }

  async #claim(limit: number) {
    const { store, worker, now, logger, limits } = this.options;
    const claim = new Claim(limits.leaseMs);
    const isExpected = this.#isWoken;
    this.#isWoken = false;
    try {
      if (!isExpected && !(await store.hasOutboxEntries())) {
        return;
      }
      const entries = await store.claimOutbox(
        worker,
        now(),
        limits.leaseMs,
        limit,
      );
      if (entries.length >= limit) {
        this.wake();
      }
      this.#send(entries, claim);
    } catch (error) {
      logger.warn('Failed to read the outbox; will retry', error as Error);
    }
  }

  #send(entries: OutboxEntry[], claim: Claim) {
    const signals = new Map<string, OutboxEntry[]>();
    const events = new Map<string, OutboxEntry[]>();
    for (const entry of entries) {
      if (entry.kind === 'notification') {
        this.#notify(entry, claim);
      } else {
        const groups = entry.kind === 'signal' ? signals : events;
        groups.set(entry.pipelineId, [
          ...(groups.get(entry.pipelineId) ?? []),
          entry,
        ]);
      }
    }
    for (const group of signals.values()) {
      this.#run(group.length, () => this.#signal(group, claim));
    }
    for (const group of events.values()) {
      this.#run(group.length, () =>
        this.#pipelines(() => this.#publish(group, claim)),
      );
    }
  }

  #run(count: number, work: () => Promise<void>) {
    this.#inFlight += count;
    const { logger } = this.options;
    const running = work()
      .catch(error =>
        // The entry is sent again when its lease expires.
        logger.warn('Failed to write to the outbox', error as Error),
      )
      .finally(() => {
        this.#running.delete(running);
        this.#inFlight -= count;
        if (this.#hasBacklog) {
          this.#hasBacklog = false;
          this.wake();
        }
      });
    this.#running.add(running);
    return running;
  }

  /** Coalesces the signals of one pipeline. */
  async #signal(group: OutboxEntry[], claim: Claim) {
    const [first] = group;
    const failed = await this.#attempt(first, claim, effects =>
      effects.signal(first.pipelineId),
    );
    await (failed
      ? this.#defer(group, failed)
      : this.#settlements.add(idsOf(group)));
  }

  async #publish(group: OutboxEntry[], claim: Claim) {
    const sent: OutboxEntry[] = [];
    let failed: Failure | undefined;
    for (const entry of group) {
      failed = await this.#attempt(entry, claim, effects =>
        effects.publish(
          entry.pipelineId,
          // Alerts are stored as notifications, which are never published.
          toOutboxMessage(entry) as TimelineMessage,
          entry.entityRef,
        ),
      );
      if (failed) {
        break;
      }
      sent.push(entry);
    }
    const { effects } = this.options;
    const notifiable = sent.filter(entry =>
      effects.concernsPeople(toOutboxMessage(entry)),
    );
    await this.#startNotifications(notifiable);
    await this.#settlements.add(
      idsOf(sent.filter(entry => !notifiable.includes(entry))),
    );
    if (failed) {
      await this.#defer(group.slice(sent.length), failed);
    }
  }

  /**
   * Converts published entries to notifications, which block nothing and are
   * not published again.
   */
  async #startNotifications(entries: OutboxEntry[]) {
    if (entries.length === 0) {
      return;
    }
    const { store, now, limits } = this.options;
    const claim = new Claim(limits.leaseMs);
    const ids = idsOf(entries);
    await store.deferOutbox(ids, now(), limits.leaseMs, 'notification');
    for (const entry of entries) {
      this.#notify({ ...entry, kind: 'notification' }, claim);
    }
  }

  #notify(entry: OutboxEntry, claim: Claim) {
    const isEnd = (it: OutboxEntry) => findResolution(toOutboxMessage(it));
    const earlier = [...this.#sending]
      .filter(
        ([it]) =>
          it.pipelineId === entry.pipelineId && (isEnd(it) || isEnd(entry)),
      )
      .map(([, done]) => done);
    const send = () =>
      this.#notifications(async () => {
        const reached = new Set(entry.reached);
        const failed = await this.#attempt(entry, claim, effects =>
          effects.notify(entry.pipelineId, toOutboxMessage(entry), reached),
        );
        if (failed && reached.size > 0) {
          await this.options.store.saveReachedAudiences(entry.id, [...reached]);
        }
        await (failed
          ? this.#defer([entry], failed)
          : this.#settlements.add([entry.id]));
      });
    this.#sending.set(
      entry,
      this.#run(1, () =>
        Promise.all(earlier)
          .then(send)
          .finally(() => this.#sending.delete(entry)),
      ),
    );
  }

  async #attempt(
    { kind, entry, pipelineId, createdAt, attempts }: OutboxEntry,
    claim: Claim,
    send: (effects: Effects) => Promise<void>,
  ): Promise<Failure | undefined> {
    if (this.#stopped || claim.isExpired()) {
      return { delayMs: 0 };
    }
    const { effects, limits, sent, logger, now } = this.options;
    try {
      await withTimeout(limits.timeoutMs, () => send(effects));
      sent?.(kind, 'sent');
      return undefined;
    } catch (error) {
      const label = [kind, entry?.kind].filter(Boolean).join(' ');
      const message = `Failed to send ${label} of pipeline ${pipelineId}`;
      if (this.#stopped) {
        // Expected during shutdown, since the target service stops too.
        logger.debug(message, error as Error);
        return { delayMs: 0 };
      }
      const age = now().getTime() - Date.parse(createdAt);
      if (
        age >= limits.giveUpAfterMs ||
        (age >= TERMINAL_GIVE_UP_MS && isTerminal(error))
      ) {
        logger.error(`${message} for too long; giving up`, error as Error);
        sent?.(kind, 'given-up');
        return { givenUp: true, delayMs: 0 };
      }
      // Warn only once; log further attempts at debug level.
      logger[attempts > 1 ? 'debug' : 'warn'](
        `${message}; will retry`,
        error as Error,
      );
      sent?.(kind, 'failed');
      return { delayMs: backoffDelay(attempts - 1, BACKOFF) };
    }
  }

  /** The first entry failed; the rest were not attempted. */
  async #defer(entries: OutboxEntry[], { givenUp, delayMs }: Failure) {
    const { store, now } = this.options;
    const [failed, ...rest] = idsOf(entries);
    if (!givenUp) {
      await store.deferOutbox([failed, ...rest], now(), delayMs);
      return;
    }
    await this.#settlements.add([failed]);
    if (rest.length > 0) {
      await store.deferOutbox(rest, now(), 0);
      this.#hasBacklog = true;
    }
  }
}
