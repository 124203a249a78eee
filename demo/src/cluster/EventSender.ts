import { signedEventHeaders } from '@promotions/testkit/http';
import { ClusterEvent, ClusterState } from './state';

/** Name of the demo's event sender in the backend's configuration. */
const SENDER = 'demo-cluster';

/** The backend rejects older events as possible replays. */
const MAX_AGE_MS = 4 * 60 * 1000;
const INITIAL_BACKOFF_MS = 500;
const MAX_BACKOFF_MS = 15_000;
const TIMEOUT_MS = 10_000;

// HTTP statuses that are not retried.
const NON_RETRYABLE_STATUSES = [400, 403, 413, 422];

/**
 * Sends signed deployment events to the backend, in order per target, and
 * retries each until it is accepted.
 */
export class EventSender {
  private readonly busy = new Set<string>();
  private readonly timers = new Set<NodeJS.Timeout>();
  private readonly attempts = new Set<Promise<void>>();
  private readonly stopping = new AbortController();

  constructor(
    private readonly options: {
      state: ClusterState;
      /** URL of the events endpoint. */
      url: string;
      secret: string;
      now?: () => Date;
      firstPauseMs?: number;
    },
  ) {}

  /** Sends pending events, including those from before a restart. */
  wake(): void {
    for (const event of this.options.state.events) {
      if (event.state === 'waiting') {
        this.sendNext(targetKey(event));
      }
    }
  }

  /** Pending events are sent after the next start. */
  async stop(): Promise<void> {
    this.stopping.abort();
    this.timers.forEach(timer => clearTimeout(timer));
    await Promise.all(this.attempts);
  }

  private sendNext(key: string): void {
    const next = this.options.state.events.find(
      event => event.state === 'waiting' && targetKey(event) === key,
    );
    if (!next || this.busy.has(key) || this.stopping.signal.aborted) {
      return;
    }
    this.busy.add(key);
    const attempt = this.attempt(next).then(pause => {
      this.attempts.delete(attempt);
      if (!this.stopping.signal.aborted) {
        this.sendLater(key, pause);
      }
    });
    this.attempts.add(attempt);
  }

  private sendLater(key: string, pause: number): void {
    const timer = setTimeout(() => {
      this.timers.delete(timer);
      this.busy.delete(key);
      this.sendNext(key);
    }, pause);
    this.timers.add(timer);
  }

  /** @returns the delay in milliseconds before the next attempt */
  private async attempt(event: ClusterEvent): Promise<number> {
    event.attempts += 1;
    let retryAfter: number | undefined;
    try {
      const response = await this.post(event);
      const text = (await response.text()).slice(0, 300);
      event.answer = response.ok
        ? String(response.status)
        : `${response.status} ${text}`;
      if (response.ok) {
        event.state = 'sent';
      } else if (NON_RETRYABLE_STATUSES.includes(response.status)) {
        event.state = 'refused';
      }
      retryAfter = Number(response.headers.get('retry-after')) * 1000;
    } catch (error) {
      event.answer = error instanceof Error ? error.message : String(error);
    }
    await this.options.state.save();
    if (event.state !== 'waiting') {
      return 0;
    }
    const { firstPauseMs = INITIAL_BACKOFF_MS } = this.options;
    return (
      retryAfter ||
      Math.min(firstPauseMs * 2 ** (event.attempts - 1), MAX_BACKOFF_MS)
    );
  }

  private post(event: ClusterEvent): Promise<Response> {
    const now = this.options.now?.() ?? new Date();
    if (now.getTime() - Date.parse(event.body.at) > MAX_AGE_MS) {
      event.body.at = now.toISOString();
    }
    const body = JSON.stringify(event.body);
    const { secret } = this.options;
    return fetch(this.options.url, {
      method: 'POST',
      headers: signedEventHeaders({ name: SENDER, secret }, body),
      body,
      signal: AbortSignal.any([
        AbortSignal.timeout(TIMEOUT_MS),
        this.stopping.signal,
      ]),
    });
  }
}

function targetKey({ component, body }: ClusterEvent): string {
  return `${component}/${body.target}`;
}
