import { LoggerService } from '@backstage/backend-plugin-api';
import { formatDuration } from '@promotions/backstage-plugin-promotions-common';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { SharedJobs } from '../../../queue/SharedJobs';
import { canonicalRef } from '../../../lib/entityRef';
import { Store } from '../../../database/Store';
import { messageOf } from '../../../lib/messageOf';
import { EventReceiver } from '../EventReceiver';
import { Environments } from '../../../outbound/environments/Environments';
import { readFormat, SentEvent } from '../formats';
import { AskConfig, KnownSender } from '../Sender';
import { askArgoCd } from './argocd';
import { askFlux } from './flux';
import { News } from './News';

/** Number of bodies to parse before yielding to the event loop. */
const TURN = 100;

/** Added to the request timeout, for comparing and storing the results. */
const SPARE_MS = 30_000;

/** A sender whose controller is polled. */
type AskedSender = KnownSender & { ask: AskConfig };

const CONTROLLERS = { argocd: askArgoCd, flux: askFlux };

export interface SenderAskerOptions {
  store: Pick<
    Store,
    'findDeclared' | 'readDeclared' | 'readReported' | 'noteAsked'
  >;
  environments?: () => Promise<Environments>;
  receiver: Pick<EventReceiver, 'observe' | 'resolve'>;
  now: () => Date;
  logger: LoggerService;
}

/**
 * Polls the controllers of senders, so that deployments are detected without
 * events. Results are processed like received events; those already stored have
 * no effect.
 */
export class SenderAsker {
  readonly #news: News;

  constructor(private readonly options: SenderAskerOptions) {
    this.#news = new News(options.store, options.environments);
  }

  /** Polls immediately and then on a schedule, on one replica at a time. */
  async schedule(
    jobs: Pick<SharedJobs, 'schedule' | 'trigger'>,
    senders: Iterable<KnownSender>,
  ): Promise<void> {
    for (const sender of senders) {
      if (isAsked(sender)) {
        const { every, timeout } = sender.ask;
        const id = `ask-${sender.name}`;
        await jobs.schedule({
          id,
          frequency: { milliseconds: every },
          timeout: { milliseconds: timeout + SPARE_MS },
          fn: signal => this.ask(sender, signal),
        });
        // Poll even if the last scheduled run was just before a restart.
        await jobs.trigger(id);
      }
    }
  }

  /** Never throws. A failure is logged once and stored for display. */
  async ask(sender: AskedSender, signal?: AbortSignal): Promise<void> {
    const { store, now, logger } = this.options;
    let error: string | undefined;
    let told = 0;
    try {
      told = await this.#ask(sender, signal);
    } catch (thrown) {
      if (signal?.aborted) {
        return;
      }
      error = messageOf(thrown);
    }
    try {
      if (await store.noteAsked(sender.name, error, now())) {
        if (error === undefined) {
          logger.info(
            `Polling the controller of sender ${sender.name} succeeded: found ${told} deployments.`,
          );
        } else {
          logger.warn(
            `Failed to poll the controller of sender ${sender.name}: ${error}`,
          );
        }
      }
    } catch (thrown) {
      logger.warn(
        `Failed to store the poll result of sender ${sender.name}`,
        thrown as Error,
      );
    }
  }

  /** @returns the number of deployments that the controller reported */
  async #ask(sender: AskedSender, signal?: AbortSignal): Promise<number> {
    const askedAt = this.options.now();
    const bodies = await answersOf(sender, askedAt, signal);
    const told: SentEvent[] = [];
    for (const [index, body] of bodies.entries()) {
      if (index % TURN === 0) {
        await nextTurn();
      }
      const read = eventIn(body, sender);
      const event = read && (await this.options.receiver.resolve(sender, read));
      if (event) {
        told.push(event);
      }
    }
    for await (const news of this.#news.of(sender, told, askedAt)) {
      signal?.throwIfAborted();
      await Promise.all(
        news.map(event => this.options.receiver.observe(sender, event)),
      );
    }
    return told.length;
  }
}

/** All requests of a poll share one timeout. */
async function answersOf(
  { ask, format }: AskedSender,
  askedAt: Date,
  signal?: AbortSignal,
): Promise<unknown[]> {
  const late = AbortSignal.timeout(ask.timeout);
  try {
    return await CONTROLLERS[format as keyof typeof CONTROLLERS](
      ask,
      askedAt.toISOString(),
      signal ? AbortSignal.any([signal, late]) : late,
    );
  } catch (error) {
    throw late.aborted
      ? new Error(
          `${ask.url} did not respond within ${formatDuration(ask.timeout)}.`,
        )
      : error;
  }
}

function isAsked(sender: KnownSender): sender is AskedSender {
  return sender.ask !== undefined;
}

/**
 * Ignores invalid and unmapped objects: most of a cluster is unrelated to
 * promotions.
 */
function eventIn(body: unknown, sender: KnownSender) {
  try {
    const read = readFormat(sender.format, body, sender);
    if ('ignored' in read) {
      return undefined;
    }
    const { entityRef } = read.event;
    return {
      ...read,
      event: {
        ...read.event,
        entityRef: entityRef && canonicalRef(entityRef, 'entityRef'),
      },
    };
  } catch {
    return undefined;
  }
}
