import { signedEventHeaders } from '@promotions/testkit/http';
import { SENDER } from './config';
import { TimeoutError, sleep } from './until';

export interface ApiResponse {
  status: number;
  body: any;
}

interface Call {
  method?: string;
  body?: unknown;
  headers?: Record<string, string>;
}

/** A deployment event without the fields that all events share. */
export interface Event {
  id: string;
  pipeline: string;
  stage: string;
  target: string;
  revision: string;
  phase: 'Started' | 'Succeeded' | 'Failed';
  at?: string;
}

const EVENTS = '/promotions/events/deployments';
/**
 * A paused replica accepts connections but never responds, so fail over early.
 */
const FIRST_TIMEOUT_MS = 2_000;
const TIMEOUT_MS = 10_000;
const RETRY_TIMEOUT_MS = 60_000;
const RETRY_DELAY_MS = 100;

/**
 * An API client that fails over: it retries a failed request at the other
 * replica, with the same idempotency key, and stays with that replica.
 */
export class Client {
  #next = 0;

  constructor(
    private readonly urls: string[],
    private readonly token: string,
    private readonly secret: string,
  ) {}

  /** Retries until it gets a response that is not a failure of one replica. */
  async call(route: string, call: Call = {}): Promise<ApiResponse> {
    const end = performance.now() + RETRY_TIMEOUT_MS;
    let lastError: unknown;
    for (let attempt = 1; performance.now() < end; attempt++) {
      const used = this.#next;
      const timeoutMs =
        this.urls.length > 1
          ? Math.min(attempt * FIRST_TIMEOUT_MS, TIMEOUT_MS)
          : TIMEOUT_MS;
      try {
        const result = await this.once(route, call, timeoutMs);
        if (!isReplicaFailure(result)) {
          return result;
        }
        lastError = new Error(
          `${result.status}: ${JSON.stringify(result.body)}`,
        );
      } catch (error) {
        lastError = error;
      }
      // Concurrent failures at one replica switch only once.
      this.#next = Math.max(this.#next, used + 1);
      await sleep(RETRY_DELAY_MS);
    }
    throw new TimeoutError(
      `${call.method ?? 'GET'} ${route} got no response within ${
        RETRY_TIMEOUT_MS / 1000
      } s`,
      { cause: lastError },
    );
  }

  /** Like `call`, but returns the body and throws on an error status. */
  async request(route: string, call: Call = {}): Promise<any> {
    const { status, body } = await this.call(`/promotions${route}`, call);
    if (status >= 400) {
      throw new Error(
        `${route} responded with HTTP ${status}: ${JSON.stringify(body)}`,
      );
    }
    return body;
  }

  /** Sends a signed event until it is accepted. */
  async send(event: Event): Promise<void> {
    const call = this.signed(event);
    const { status, body } = await this.call(EVENTS, call);
    if (status !== 202) {
      throw new Error(
        `Event ${event.id} was rejected with HTTP ${status}: ${JSON.stringify(
          body,
        )}`,
      );
    }
  }

  /** Sends a signed event once. */
  sendOnce(event: Event): Promise<ApiResponse> {
    return this.once(EVENTS, this.signed(event), TIMEOUT_MS);
  }

  private signed({ at = new Date().toISOString(), ...event }: Event): Call {
    const body = JSON.stringify({ ...event, at });
    const sender = { name: SENDER, secret: this.secret };
    return { method: 'POST', body, headers: signedEventHeaders(sender, body) };
  }

  private async once(
    route: string,
    call: Call,
    timeoutMs: number,
  ): Promise<ApiResponse> {
    const url = this.urls[this.#next % this.urls.length];
    const { method, body, headers } = call;
    const response = await fetch(`${url}/api${route}`, {
      method: method ?? (body === undefined ? 'GET' : 'POST'),
      headers: {
        'Content-Type': 'application/json',
        ...(!headers?.['X-Signature'] && {
          Authorization: `Bearer ${this.token}`,
        }),
        ...headers,
      },
      body:
        typeof body === 'string' || body === undefined
          ? body
          : JSON.stringify(body),
      signal: AbortSignal.timeout(timeoutMs),
    });
    const text = await response.text();
    return { status: response.status, body: parse(text) };
  }
}

/**
 * Whether the other replica might respond differently: this one is failing, is
 * still starting (a 404 that is not from Backstage), or has a skewed clock.
 */
function isReplicaFailure({ status, body }: ApiResponse): boolean {
  const message = String(body?.error?.message);
  return (
    status >= 500 ||
    status === 429 ||
    (status === 404 && !body?.error) ||
    (status === 401 && message.includes('check the clock'))
  );
}

function parse(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return text;
  }
}
