import { LoggerService } from '@backstage/backend-plugin-api';
import { InputError, ServiceUnavailableError } from '@backstage/errors';
import { IncomingDeployment } from '@promotions/backstage-plugin-promotions-common';
import {
  commitOf,
  PendingEvent,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { Environments } from '../../outbound/environments/Environments';
import { SeenRevisions, Store, StoredReport } from '../../database/Store';
import { EventOutcome, EventSender } from '../../engine/callers';
import { DeclaredPipelines } from './DeclaredPipelines';
import { EventValidation, validateEvent } from './validateEvent';

/** Batching and backpressure limits for incoming events. */
export interface IntakeLimits {
  /** Maximum number of events per transaction. */
  batch: number;
  /** How long the first event of a batch waits for others. */
  delayMs: number;
  /** Maximum number of queued events. Further events are rejected. */
  waiting: number;
  /** How long an event may wait for its write, and how long that may take. */
  timeoutMs: number;
}

export const DEFAULT_INTAKE: IntakeLimits = {
  batch: 500,
  delayMs: 3,
  waiting: 5000,
  timeoutMs: 10_000,
};

/**
 * Longer batching delay for when many reports are repeats, as when every target
 * on a shared branch reports the same new commit.
 */
const REPEAT_DELAY_MS = 30;

const ACCEPTED: EventOutcome = {
  status: 202,
  message: 'The event was accepted and is being processed.',
};

const DUPLICATE: EventOutcome = {
  status: 202,
  message: 'The event was already accepted. Sending it again has no effect.',
};

/** With the ID of its pipeline if the event is new. */
type IntakeOutcome = EventOutcome & { pipelineId?: string };

export interface IntakeOptions {
  store: Pick<
    Store,
    'findDeclared' | 'readDeclared' | 'findDuplicateEvents' | 'insertReports'
  >;
  environments?: () => Promise<Environments>;
  now: () => Date;
  limits?: Partial<IntakeLimits>;
  logger?: LoggerService;
}

interface Arrival {
  event: IncomingDeployment;
  sender: EventSender;
  candidates?: SeenRevisions;
  receivedAt: Date;
  timeout: NodeJS.Timeout;
  respond(outcome: IntakeOutcome): void;
  fail(error: unknown): void;
}

/** A valid event, with the request that is waiting for its commit. */
interface Accepted {
  arrival: Arrival;
  report: StoredReport;
}

/**
 * Validates and stores deployment events in batches. Events that arrive within
 * a few milliseconds, or during a write, share their queries and one
 * transaction, because a commit costs the same for one event as for many.
 * Responses are sent after the commit, so an acknowledged event is never lost.
 */
export class EventIntake {
  readonly #limits: IntakeLimits;
  readonly #pipelines: DeclaredPipelines;
  readonly #waiting = new Set<Arrival>();
  #timer?: NodeJS.Timeout;
  #writing?: Promise<void>;
  #hasManyRepeats = false;

  constructor(private readonly options: IntakeOptions) {
    this.#limits = { ...DEFAULT_INTAKE, ...options.limits };
    this.#pipelines = new DeclaredPipelines(
      options.store,
      options.environments,
    );
  }

  /** Returns the pipeline of each event, or its rejection. Stores nothing. */
  async validate(
    events: IncomingDeployment[],
    sender: EventSender,
  ): Promise<EventValidation[]> {
    const found = await this.#pipelines.find(events);
    return events.map((event, n) => validateEvent(event, sender, found[n]));
  }

  /**
   * Resolves when the event is committed or rejected.
   *
   * @throws ServiceUnavailableError if the queue is full or the write times
   * out; the sender should retry
   */
  async accept(
    event: IncomingDeployment,
    sender: EventSender,
    candidates?: SeenRevisions,
  ): Promise<IntakeOutcome> {
    const { waiting, timeoutMs } = this.#limits;
    if (this.#waiting.size >= waiting) {
      throw new ServiceUnavailableError(
        'Too many events are waiting. Send this one again later.',
      );
    }
    return new Promise((resolve, reject) => {
      const arrival: Arrival = {
        event,
        sender,
        candidates,
        receivedAt: this.options.now(),
        timeout: setTimeout(() => this.#timeOut(arrival), timeoutMs),
        respond: outcome => {
          clearTimeout(arrival.timeout);
          resolve(outcome);
        },
        fail: error => {
          clearTimeout(arrival.timeout);
          reject(error);
        },
      };
      this.#waiting.add(arrival);
      this.#scheduleWrite();
    });
  }

  /** Resolves when no events are queued or being written. */
  async drain(): Promise<void> {
    while (this.#waiting.size > 0 || this.#writing) {
      this.#scheduleWrite();
      await (this.#writing ?? new Promise(done => setTimeout(done, 1)));
    }
  }

  /**
   * An event that is being written may still be committed; a retry with the
   * same ID is then a no-op.
   */
  #timeOut(arrival: Arrival) {
    this.#waiting.delete(arrival);
    arrival.fail(
      new ServiceUnavailableError(
        'The event was not processed in time. Send it again.',
      ),
    );
  }

  #scheduleWrite() {
    if (this.#writing || this.#timer || this.#waiting.size === 0) {
      return;
    }
    const isFull = this.#waiting.size >= this.#limits.batch;
    const delayMs = Math.max(
      this.#limits.delayMs,
      this.#hasManyRepeats ? REPEAT_DELAY_MS : 0,
    );
    this.#timer = setTimeout(
      () => {
        this.#timer = undefined;
        this.#writing = this.#writeNext().finally(() => {
          this.#writing = undefined;
          this.#scheduleWrite();
        });
      },
      isFull ? 0 : delayMs,
    );
  }

  async #writeNext(): Promise<void> {
    const batch = [...this.#waiting].slice(0, this.#limits.batch);
    for (const arrival of batch) {
      this.#waiting.delete(arrival);
      // Restart the timeout for the write. Otherwise, under load, events that have waited long
      // would time out while they are being stored, and their senders would send them again.
      arrival.timeout.refresh();
    }
    this.#hasManyRepeats =
      batch.filter(
        ({ event }) =>
          event.phase === 'Succeeded' && commitOf(event.revision ?? ''),
      ).length > 1;
    try {
      await this.#write(batch);
    } catch (error) {
      await this.#handleFailure(batch, error);
    }
  }

  /**
   * Retries the events one by one after an input error, so that one bad event
   * does not fail the batch.
   */
  async #handleFailure(batch: Arrival[], error: unknown): Promise<void> {
    if (!(error instanceof InputError)) {
      this.options.logger?.error(
        `Failed to store ${batch.length} deployment events`,
        error as Error,
      );
      // Do not expose internal errors to the sender.
      const unavailable = new ServiceUnavailableError(
        'The event could not be processed. Send it again.',
      );
      batch.forEach(arrival => arrival.fail(unavailable));
      return;
    }
    for (const arrival of batch) {
      await this.#write([arrival]).catch(arrival.fail);
    }
  }

  async #write(batch: Arrival[]): Promise<void> {
    const accepted = await this.#accept(batch);
    if (accepted.length === 0) {
      return;
    }
    const { store, now } = this.options;
    const isNew = await store.insertReports(
      accepted.map(({ report }) => report),
      now(),
    );
    accepted.forEach(({ arrival, report: { pipelineId } }, index) =>
      arrival.respond(isNew[index] ? { ...ACCEPTED, pipelineId } : DUPLICATE),
    );
  }

  /** Returns the valid events, and responds to the rejected ones. */
  async #accept(batch: Arrival[]): Promise<Accepted[]> {
    const found = await this.#pipelines.find(batch.map(({ event }) => event));
    const accepted: Accepted[] = [];
    const unlessStored: Array<[Arrival, EventOutcome]> = [];
    batch.forEach((arrival, index) => {
      const { event, sender, candidates } = arrival;
      const validation = validateEvent(event, sender, found[index]);
      if (!validation.refused) {
        const report = {
          ...validation,
          event: pendingEvent(arrival),
          candidates,
        };
        accepted.push({ arrival, report });
      } else if (validation.unlessTaken) {
        unlessStored.push([arrival, validation.refused]);
      } else {
        arrival.respond(validation.refused);
      }
    });
    if (unlessStored.length > 0) {
      const isStored = await this.options.store.findDuplicateEvents(
        unlessStored.map(([{ event, sender }]) => ({
          sender: sender.name,
          id: event.id,
        })),
      );
      unlessStored.forEach(([arrival, refused], index) =>
        arrival.respond(isStored[index] ? DUPLICATE : refused),
      );
    }
    return accepted;
  }
}

export function pendingEvent({
  event,
  sender,
  receivedAt,
}: Pick<Arrival, 'event' | 'sender' | 'receivedAt'>): PendingEvent {
  const { id, at, stage, target, revision = '', phase, url, message } = event;
  return {
    id,
    sender: sender.name,
    at: new Date(at).toISOString(),
    receivedAt: receivedAt.toISOString(),
    stage,
    target,
    revision,
    phase,
    ...(event.isManifestCommit && { isManifestCommit: true }),
    expected: event.expected,
    imageMatch: event.imageMatch,
    applied: event.applied,
    diagnosis: event.diagnosis,
    url,
    message,
  };
}
