import { AuditorService } from '@backstage/backend-plugin-api';
import {
  AuthenticationError,
  InputError,
  NotAllowedError,
  NotFoundError,
} from '@backstage/errors';
import {
  apiLimits,
  formatDuration,
} from '@promotions/backstage-plugin-promotions-common';
import { EventOutcome, EventSender } from '../../engine/callers';
import { Engine } from '../../engine/createEngine';
import { audited } from '../../lib/audit';
import { canonicalRef } from '../../lib/entityRef';
import { refuseHostileJson } from '../../lib/http/hostileJson';
import type { RevisionMatcher } from '../probes/RevisionMatcher';
import { EventRefusedError } from './errors';
import { CheckedReading, ReadEvent, readFormat, SentEvent } from './formats';
import { RateLimit } from '../webhooks/RateLimit';
import { EventFormat, KnownSender } from './Sender';

/** How much may come, and how late. */
export interface EventLimits {
  /** Of each sender. */
  perSender: { perSecond: number; burst: number };
  /** Of all senders together. */
  total: { perSecond: number; burst: number };
  /** Of wrong signatures from one address; more are not even looked at. */
  failures: { perSecond: number; burst: number };
  /** How far `at` may lie from now; milliseconds. */
  skewMs: number;
  bodyBytes: number;
}

/** Well above what a busy cluster does. */
export const DEFAULT_EVENT_LIMITS: EventLimits = {
  perSender: { perSecond: 1000, burst: 2000 },
  total: { perSecond: 5000, burst: 10_000 },
  failures: { perSecond: 1, burst: 30 },
  skewMs: 5 * 60 * 1000,
  bodyBytes: apiLimits.eventBytes,
};

/** What an {@link EventReceiver} needs. */
export interface EventReceiverOptions {
  engine: Pick<Engine, 'acceptEvent'>;
  matcher: Pick<RevisionMatcher, 'selectFor'>;
  auditor: AuditorService;
  now: () => Date;
  limits?: Partial<EventLimits>;
  /** Told of each event that is not taken in. */
  refused?: () => void;
}

/**
 * Takes in what senders report, whichever way it came: the rules are the same
 * for a signed request and for the events service.
 */
export class EventReceiver {
  readonly #limits: EventLimits;
  readonly #ofSender: RateLimit;
  readonly #ofAll: RateLimit;

  constructor(private readonly options: EventReceiverOptions) {
    this.#limits = { ...DEFAULT_EVENT_LIMITS, ...options.limits };
    const { now } = options;
    this.#ofSender = new RateLimit({ ...this.#limits.perSender, now });
    this.#ofAll = new RateLimit({ ...this.#limits.total, now });
  }

  /** Longer bodies are refused. */
  get bodyBytes(): number {
    return this.#limits.bodyBytes;
  }

  /** Of wrong signatures from one address. */
  get failureLimit(): EventLimits['failures'] {
    return this.#limits.failures;
  }

  /**
   * To be asked once for each event of a sender that is known to be it.
   *
   * @returns seconds after which it may come; 0: now
   */
  admit(sender: KnownSender): number {
    const wait = this.#ofSender.take(sender.name) || this.#ofAll.take('');
    if (wait > 0) {
      this.refused();
    }
    return wait;
  }

  /** To be told of what does not even get here, such as a wrong signature. */
  refused() {
    this.options.refused?.();
  }

  /**
   * Takes in one event; resolves when it is committed. Every refusal is
   * audited.
   *
   * @param body - JSON in UTF-8
   * @throws InputError when it is not understood
   * @throws AuthenticationError when `at` lies too far from now
   * @throws NotFoundError when there is no such pipeline
   * @throws NotAllowedError when the sender is not granted the pipeline
   * @throws EventRefusedError when it is understood but impossible
   * @throws ServiceUnavailableError when it may be sent again
   */
  async receive(
    sender: KnownSender,
    body: Buffer,
    format: EventFormat = sender.format,
  ): Promise<EventOutcome> {
    const read = this.#read(sender, body, format);
    if ('ignored' in read) {
      return { status: 202, message: read.ignored };
    }
    return this.#audited(sender, read, async sent => {
      this.#assertRecent(sent);
      const event = 'event' in read && (await this.resolve(sender, read));
      return event
        ? this.#take(sender, event)
        : { status: 202, message: 'No reported revision matches a promotion.' };
    });
  }

  /** Picks the revision of an event that has several candidates. */
  async resolve(
    sender: EventSender,
    { event, candidates }: ReadEvent<SentEvent>,
  ): Promise<SentEvent | undefined> {
    if (!candidates) {
      return event;
    }
    const { entityRef } = event;
    return this.options.matcher.selectFor(
      sender,
      {
        ...event,
        entityRef: entityRef && canonicalRef(entityRef, 'entityRef'),
      },
      candidates,
    );
  }

  /**
   * Takes in what somebody here has learned of a sender's controller, by the
   * same rules. When that was is not the word of anybody else.
   */
  async observe(sender: EventSender, event: SentEvent): Promise<EventOutcome> {
    return this.#audited(sender, { event }, () => this.#take(sender, event));
  }

  async #audited(
    sender: EventSender,
    read: { event: SentEvent } | { error: unknown },
    take: (event: SentEvent) => Promise<EventOutcome>,
  ): Promise<EventOutcome> {
    return audited(
      this.options.auditor,
      {
        eventId: 'receive-deployment-event',
        severityLevel: 'low',
        // Without the request: its headers are no credentials of Backstage.
        meta: { sender: sender.name, ...aboutOf(read) },
      },
      async () => {
        if ('error' in read) {
          throw read.error;
        }
        return take(read.event);
      },
    ).catch(error => {
      this.refused();
      throw error;
    });
  }

  #read(
    sender: KnownSender,
    body: Buffer,
    format: EventFormat,
  ): CheckedReading | { error: unknown } {
    try {
      if (body.length > this.bodyBytes) {
        throw new EventRefusedError('The event is too large.', 413);
      }
      return readFormat(format, parseJson(body), sender);
    } catch (error) {
      return { error };
    }
  }

  /** @throws AuthenticationError */
  #assertRecent({ at }: SentEvent): void {
    const { skewMs } = this.#limits;
    if (Math.abs(this.options.now().getTime() - Date.parse(at)) > skewMs) {
      throw new AuthenticationError(
        `\`at\` is more than ${formatDuration(
          skewMs,
        )} from now. Sign the event again when you repeat it, and check the clock.`,
      );
    }
  }

  async #take(sender: EventSender, sent: SentEvent): Promise<EventOutcome> {
    const { engine } = this.options;
    const { entityRef } = sent;
    const outcome = await engine.acceptEvent(
      {
        ...sent,
        entityRef: entityRef && canonicalRef(entityRef, 'entityRef'),
      },
      sender,
    );
    const { status, message } = outcome;
    switch (status) {
      case 202:
        return outcome;
      case 403:
        throw new NotAllowedError(message);
      case 404:
        throw new NotFoundError(message);
      default:
        throw new EventRefusedError(message, status);
    }
  }
}

/** @throws InputError */
function parseJson(body: Buffer): unknown {
  try {
    const text = new TextDecoder('utf-8', { fatal: true }).decode(body);
    return JSON.parse(text, refuseHostileJson);
  } catch (error) {
    throw error instanceof InputError
      ? error
      : new InputError('The body must be JSON in UTF-8.');
  }
}

function aboutOf(
  read: { event: SentEvent } | { error: unknown },
): Record<string, string> {
  if ('error' in read) {
    return {};
  }
  const { id, stage, target } = read.event;
  return { id, stage, target };
}
