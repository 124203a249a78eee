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
import { audited } from '../../lib/audit';
import { rejectUnsafeJson } from '../../lib/http/unsafeJson';
import { ReportResolver } from '../reportResolver/ReportResolver';
import { EventRefusedError } from './errors';
import { ValidatedBody, readFormat, SentEvent } from './formats';
import { RateLimit } from '../../lib/RateLimit';
import { EventFormat, ConfiguredSender } from './Sender';
import { ReadEvent } from './formats/ParsedBody';

/** Limits on the rate, age and size of events. */
export interface EventLimits {
  perSender: { perSecond: number; burst: number };
  /** Shared by all senders. */
  total: { perSecond: number; burst: number };
  /**
   * Invalid signatures per address. Further requests are rejected unchecked.
   */
  failures: { perSecond: number; burst: number };
  /** Maximum difference between `at` and the current time. */
  skewMs: number;
  bodyBytes: number;
}

/** Well above the traffic of a busy cluster. */
export const DEFAULT_EVENT_LIMITS: EventLimits = {
  perSender: { perSecond: 1000, burst: 2000 },
  total: { perSecond: 5000, burst: 10_000 },
  failures: { perSecond: 1, burst: 30 },
  skewMs: 5 * 60 * 1000,
  bodyBytes: apiLimits.eventBytes,
};

export interface EventReceiverOptions {
  reports: Pick<ReportResolver, 'accept' | 'validate'>;
  now: () => Date;
  auditor: AuditorService;
  limits?: Partial<EventLimits>;
  /** Called for each rejected event. */
  refused?: () => void;
}

/**
 * Receives deployment events. The same rules apply to signed requests and to
 * the events service.
 */
export class EventReceiver {
  readonly #limits: EventLimits;
  readonly #senderLimit: RateLimit;
  readonly #totalLimit: RateLimit;

  constructor(private readonly options: EventReceiverOptions) {
    this.#limits = { ...DEFAULT_EVENT_LIMITS, ...options.limits };
    const { now } = options;
    this.#senderLimit = new RateLimit({ ...this.#limits.perSender, now });
    this.#totalLimit = new RateLimit({ ...this.#limits.total, now });
  }

  /** Maximum size of a body. */
  get bodyBytes(): number {
    return this.#limits.bodyBytes;
  }

  /** Rate limit for invalid signatures per address. */
  get failureLimit(): EventLimits['failures'] {
    return this.#limits.failures;
  }

  /**
   * Applies the rate limits. Call once per event of an authenticated sender.
   *
   * @returns seconds to wait before retrying, or 0 if the event is admitted
   */
  admit(sender: ConfiguredSender): number {
    const wait =
      this.#senderLimit.take(sender.name) || this.#totalLimit.take('');
    if (wait > 0) {
      this.refused();
    }
    return wait;
  }

  /**
   * Records a rejection, including those before `receive`, such as an invalid
   * signature.
   */
  refused() {
    this.options.refused?.();
  }

  /**
   * Processes one event and resolves once it is committed. Every rejection is
   * audited.
   *
   * @param body - JSON in UTF-8
   * @throws InputError if the event is malformed
   * @throws AuthenticationError if `at` is too far from the current time
   * @throws NotFoundError if the pipeline does not exist
   * @throws NotAllowedError if the sender has no grant for the pipeline
   * @throws EventRefusedError if the event is well-formed but cannot be applied
   * @throws ServiceUnavailableError if the sender should retry
   */
  async receive(
    sender: ConfiguredSender,
    body: Buffer,
    format: EventFormat = sender.format,
  ): Promise<EventOutcome> {
    const read = this.#read(sender, body, format);
    if ('ignored' in read) {
      return { status: 202, message: read.ignored };
    }
    return this.#audited(sender, read, async sent => {
      this.#assertRecent(sent);
      return this.#accept(sender, { ...read, event: sent });
    });
  }

  /**
   * Processes an event that was polled from a sender's controller. The same
   * rules apply, except that the timestamp is our own and is not checked.
   */
  async observe(sender: EventSender, event: SentEvent): Promise<EventOutcome> {
    return this.#audited(sender, { event }, () =>
      this.#accept(sender, { event }),
    );
  }

  /** Like `observe`, but leaves it to the caller to apply the event. */
  async authorize(sender: EventSender, event: SentEvent): Promise<void> {
    await this.#audited(sender, { event }, async () => {
      const [{ refused }] = await this.options.reports.validate(
        [event],
        sender,
      );
      return assertAccepted(refused ?? { status: 202, message: '' });
    });
  }

  async #audited(
    sender: EventSender,
    read: { event: SentEvent } | { error: unknown },
    accept: (event: SentEvent) => Promise<EventOutcome>,
  ): Promise<EventOutcome> {
    return audited(
      this.options.auditor,
      {
        eventId: 'receive-deployment-event',
        severityLevel: 'low',
        // The request is omitted: its headers are not Backstage credentials.
        meta: { sender: sender.name, ...auditMetaOf(read) },
      },
      async () => {
        if ('error' in read) {
          throw read.error;
        }
        return accept(read.event);
      },
    ).catch(error => {
      this.refused();
      throw error;
    });
  }

  #read(
    sender: ConfiguredSender,
    body: Buffer,
    format: EventFormat,
  ): ValidatedBody | { error: unknown } {
    try {
      if (body.length > this.bodyBytes) {
        throw new EventRefusedError('The event is too large.', 413);
      }
      return readFormat(format, parseJson(body), sender);
    } catch (error) {
      return { error };
    }
  }

  /** @throws AuthenticationError if `at` is outside the allowed clock skew */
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

  async #accept(
    sender: EventSender,
    { event, candidates }: ReadEvent<SentEvent>,
  ): Promise<EventOutcome> {
    return assertAccepted(
      await this.options.reports.accept(event, sender, candidates),
    );
  }
}

function assertAccepted(outcome: EventOutcome): EventOutcome {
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

/** @throws InputError if the body is not valid JSON in UTF-8 */
function parseJson(body: Buffer): unknown {
  try {
    const text = new TextDecoder('utf-8', { fatal: true }).decode(body);
    return JSON.parse(text, rejectUnsafeJson);
  } catch (error) {
    throw error instanceof InputError
      ? error
      : new InputError('The body must be JSON in UTF-8.');
  }
}

function auditMetaOf(
  read: { event: SentEvent } | { error: unknown },
): Record<string, string> {
  if ('error' in read) {
    return {};
  }
  const { id, stage, target } = read.event;
  return { id, stage, target };
}
