import { backoffDelay } from '@promotions/backstage-plugin-promotions-common/internal';
import { Cache } from './Cache';
import type { OutboundResponse } from './outbound';
import { ForgeDialect } from './ForgeDialect';

/** Limits of the backoff. A forge can request a longer wait. */
const MAX_INITIAL_MS = 60_000;
const MAX_BACKOFF_MS = 15 * 60_000;
/** How long other requests yield to a rollback after a pause. */
const ROLLBACK_HEAD_START_MS = 15_000;
/** Longer than any pause. */
const TTL_MS = 2 * 60 * 60_000;

/** The dialect of an API that may have a quota besides the limits of its credential. */
export interface QuotaDialect extends ForgeDialect {
  /** When it is exhausted, only the requests to this API pause. */
  quota?: { name: string; isExhausted(response: OutboundResponse): boolean };
}

interface PausableRequest {
  /** Identifies the API and the credential, which together have one limit. */
  key: string;
  /** The repository's URL, if the credential comes from Backstage's integration. */
  integrationUrl?: string;
  method: string;
  isRollback?: boolean;
}

interface Pause {
  untilMs: number;
  /** Number of pauses that directly preceded this one. */
  repeats: number;
  /** The method of the refused request, until such a request succeeds. */
  refusedMethod?: string;
  hasWaitingRollback?: boolean;
}

/**
 * Tracks the rate-limited credentials of one backend. Times are in epoch
 * milliseconds.
 */
export class ForgePauses {
  readonly #pauses = new Cache<Pause>({ ttlMs: TTL_MS });
  /** The key of the latest pause, by the organization whose integration credential it affects. */
  readonly #integrationKeys = new Map<string, string>();

  /**
   * Whether the integration's credential is rate limited for this URL. For Backstage's URL
   * reader, which does not reveal its token, so the pause is looked up by organization.
   */
  isIntegrationPaused(url: string, nowMs: number): boolean {
    const key = this.#integrationKeys.get(parseOrganization(url));
    return !!key && this.admit({ key }, nowMs) !== undefined;
  }

  /** Ends the pause for the URL reader only. Steps keep waiting. */
  resumeIntegration(url: string): void {
    this.#integrationKeys.delete(parseOrganization(url));
  }

  /**
   * Returns the time until which the request must wait, or undefined if it may
   * be sent. A rollback that must wait is given a head start on other requests.
   */
  admit(
    { key, isRollback }: Pick<PausableRequest, 'key' | 'isRollback'>,
    nowMs: number,
  ): number | undefined {
    const pause = this.#pauses.get(key);
    if (!pause) {
      return undefined;
    }
    pause.hasWaitingRollback ||= isRollback && nowMs < pause.untilMs;
    const yields = pause.hasWaitingRollback && !isRollback;
    const untilMs = pause.untilMs + (yields ? ROLLBACK_HEAD_START_MS : 0);
    return nowMs < untilMs ? untilMs : undefined;
  }

  /**
   * Starts a pause, and returns the time until which the request must wait.
   * Concurrent requests that hit the same limit count once.
   */
  recordLimit(
    request: PausableRequest,
    requestedMs: number,
    nowMs: number,
  ): number {
    if (request.integrationUrl) {
      this.#integrationKeys.set(
        parseOrganization(request.integrationUrl),
        request.key,
      );
    }
    const last = this.#pauses.get(request.key);
    if (last && nowMs < last.untilMs) {
      last.untilMs = Math.max(last.untilMs, nowMs + requestedMs);
    } else {
      const repeats = last?.refusedMethod ? last.repeats + 1 : 0;
      const backoffMs = backoffDelay(repeats, {
        initialMs: Math.min(requestedMs, MAX_INITIAL_MS),
        maxMs: MAX_BACKOFF_MS,
      });
      this.#pauses.set(request.key, {
        untilMs: nowMs + Math.max(requestedMs, backoffMs),
        repeats,
        refusedMethod: request.method,
      });
    }
    return this.admit(request, nowMs) ?? nowMs + requestedMs;
  }

  /**
   * Resets the backoff if the refused method works again. GitHub limits writes
   * separately, so the read that precedes each write proves nothing.
   */
  recordSuccess({ key, method }: PausableRequest, nowMs: number): void {
    const pause = this.#pauses.get(key);
    if (pause?.refusedMethod === method && nowMs >= pause.untilMs) {
      pause.refusedMethod = undefined;
    }
  }
}

/**
 * Returns the host and first path segment, such as `github.com/acme`. A GitHub
 * App has a separate token and limit in each organization.
 */
function parseOrganization(url: string): string {
  const { host = '', pathname = '' } = URL.canParse(url) ? new URL(url) : {};
  return `${host}/${pathname.split('/')[1]}`.toLowerCase();
}
