import { LoggerService } from '@backstage/backend-plugin-api';
import { formatDuration } from '@promotions/backstage-plugin-promotions-common';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { SharedJobs } from '../../../queue/SharedJobs';
import { Store } from '../../../database/Store';
import { messageOf } from '../../../lib/messageOf';
import { EventReceiver } from '../EventReceiver';
import { ReportResolver } from '../../reportResolver/ReportResolver';
import { readFormat, SentEvent } from '../formats';
import { PollConfig, ConfiguredSender } from '../Sender';
import { pollArgoCd } from './argocd';
import { pollFlux } from './flux';
import { ChangeDetector, targetKey } from './ChangeDetector';
import { ReadEvent } from '../formats/ParsedBody';

/** Number of bodies to parse before yielding to the event loop. */
const YIELD_EVERY = 100;

/** Added to the request timeout, for comparing and storing the results. */
const PROCESSING_MS = 30_000;

/** A sender whose controller is polled. */
type PolledSender = ConfiguredSender & { ask: PollConfig };

const CONTROLLERS = { argocd: pollArgoCd, flux: pollFlux };

export interface SenderPollerOptions {
  store: Pick<Store, 'readTargetReports' | 'saveSenderPoll'>;
  reports: Pick<ReportResolver, 'validate' | 'matcher'>;
  receiver: Pick<EventReceiver, 'observe'>;
  now: () => Date;
  logger: LoggerService;
}

/**
 * Polls the controllers of senders, so that deployments are detected without
 * events. Results are processed like received events; those already stored have
 * no effect.
 */
export class SenderPoller {
  readonly #changeDetector: ChangeDetector;

  constructor(private readonly options: SenderPollerOptions) {
    this.#changeDetector = new ChangeDetector(options.store, options.reports);
  }

  /** Polls immediately and then on a schedule, on one replica at a time. */
  async schedule(
    jobs: Pick<SharedJobs, 'schedule' | 'trigger'>,
    senders: Iterable<ConfiguredSender>,
  ): Promise<void> {
    for (const sender of senders) {
      if (isPolled(sender)) {
        const { every, timeout } = sender.ask;
        const id = `ask-${sender.name}`;
        await jobs.schedule({
          id,
          frequency: { milliseconds: every },
          timeout: { milliseconds: timeout + PROCESSING_MS },
          fn: signal => this.poll(sender, signal),
        });
        // Poll even if the last scheduled run was just before a restart.
        await jobs.trigger(id);
      }
    }
  }

  /** Never throws. A failure is logged once and stored for display. */
  async poll(sender: PolledSender, signal?: AbortSignal): Promise<void> {
    const { store, now, logger } = this.options;
    let error: string | undefined;
    let reported = 0;
    try {
      reported = await this.#poll(sender, signal);
    } catch (thrown) {
      if (signal?.aborted) {
        return;
      }
      error = messageOf(thrown);
    }
    try {
      if (await store.saveSenderPoll(sender.name, error, now())) {
        if (error === undefined) {
          logger.info(
            `Polling the controller of sender ${sender.name} succeeded: found ${reported} deployments.`,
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
  async #poll(sender: PolledSender, signal?: AbortSignal): Promise<number> {
    const polledAt = this.options.now();
    const bodies = await fetchBodies(sender, polledAt, signal);
    const { receiver } = this.options;
    const reported: SentEvent[] = [];
    // Selecting a revision reads the pipeline. For an event whose revision is almost
    // certain (`isLikely`), do that only if the event differs from the stored report.
    const likely = new Map<string, ReadEvent<SentEvent>>();
    for (const [index, body] of bodies.entries()) {
      if (index % YIELD_EVERY === 0) {
        await nextTurn();
      }
      const read = parseEvent(body, sender);
      if (read?.isLikely) {
        likely.set(reportKey(read.event), read);
      }
      const event = read?.isLikely
        ? read.event
        : read && (await this.#select(sender, read));
      if (event) {
        reported.push(event);
      }
    }
    const corrected: SentEvent[] = [];
    const observe = async (event: SentEvent) => {
      const read = likely.get(reportKey(event));
      const resolved = read ? await this.#select(sender, read) : event;
      if (!resolved) {
        // It is not known yet which version runs. The next poll tries again.
        return;
      }
      if (reportKey(resolved) !== reportKey(event)) {
        corrected.push(resolved);
      } else {
        await receiver.observe(sender, {
          imageMatch: resolved.imageMatch,
          ...event,
        });
      }
    };
    for (const events of [reported, corrected]) {
      for await (const changes of this.#changeDetector.detect(
        sender,
        events,
        polledAt,
      )) {
        signal?.throwIfAborted();
        await Promise.all(changes.map(observe));
      }
    }
    return reported.length;
  }

  /** Picks the revision of an event that has several candidates. */
  async #select(
    sender: PolledSender,
    { event, candidates }: ReadEvent<SentEvent>,
  ): Promise<SentEvent | undefined> {
    const { reports } = this.options;
    const [validation] = candidates
      ? await reports.validate([event], sender)
      : [];
    if (!candidates || validation.refused) {
      return event;
    }
    const { stage, target } = event;
    const place = { pipelineId: validation.pipelineId, stage, target };
    const [selected] = await reports.matcher.select(place, candidates);
    return selected && { ...event, ...selected };
  }
}

/** All requests of a poll share one timeout. */
async function fetchBodies(
  { ask: poll, format }: PolledSender,
  polledAt: Date,
  signal?: AbortSignal,
): Promise<unknown[]> {
  const timeoutSignal = AbortSignal.timeout(poll.timeout);
  try {
    return await CONTROLLERS[format as keyof typeof CONTROLLERS](
      poll,
      polledAt.toISOString(),
      signal ? AbortSignal.any([signal, timeoutSignal]) : timeoutSignal,
    );
  } catch (error) {
    throw timeoutSignal.aborted
      ? new Error(
          `${poll.url} did not respond within ${formatDuration(poll.timeout)}.`,
        )
      : error;
  }
}

function isPolled(sender: ConfiguredSender): sender is PolledSender {
  return sender.ask !== undefined;
}

/**
 * Ignores invalid and unmapped objects: most of a cluster is unrelated to
 * promotions.
 */
function parseEvent(body: unknown, sender: ConfiguredSender) {
  try {
    const read = readFormat(sender.format, body, sender);
    return 'ignored' in read ? undefined : read;
  } catch {
    return undefined;
  }
}

/** Returns a key that identifies a target and what it reports. */
function reportKey(event: SentEvent): string {
  const { revision, phase, imageMatch, applied } = event;
  const isUnconfirmed = imageMatch === 'unconfirmed';
  return JSON.stringify([
    targetKey(event),
    revision,
    phase,
    isUnconfirmed,
    applied,
  ]);
}
