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

/** Answers that are read before others get their turn. */
const TURN = 100;

/** Beside the time for answers, for what is compared and written. */
const SPARE_MS = 30_000;

/** A sender whose controller can be asked. */
type AskedSender = KnownSender & { ask: AskConfig };

const CONTROLLERS = { argocd: askArgoCd, flux: askFlux };

/** What a {@link SenderAsker} needs. */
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
 * Asks the controllers of senders what runs, so that no event has to arrive.
 * What they answer is read as if they had sent it; what is known already does
 * nothing.
 */
export class SenderAsker {
  readonly #news: News;

  constructor(private readonly options: SenderAskerOptions) {
    this.#news = new News(options.store, options.environments);
  }

  /** At once, and then on schedule; of several replicas one asks. */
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
        // Also where others have asked just before this process went away.
        await jobs.trigger(id);
      }
    }
  }

  /** Never throws: what goes wrong is told once, and kept for whoever looks. */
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
            `The controller of sender ${sender.name} can be polled, and reports ${told} deployments.`,
          );
        } else {
          logger.warn(
            `The controller of sender ${sender.name} cannot be polled: ${error}`,
          );
        }
      }
    } catch (thrown) {
      logger.warn(
        `The result of polling the controller of sender ${sender.name} could not be stored`,
        thrown as Error,
      );
    }
  }

  /** @returns of how many deployments it told */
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

/** All answers have one span of time. */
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
          `${ask.url} did not answer within ${formatDuration(ask.timeout)}.`,
        )
      : error;
  }
}

function isAsked(sender: KnownSender): sender is AskedSender {
  return sender.ask !== undefined;
}

/** Most of what runs in a cluster is nothing of promotions. */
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
