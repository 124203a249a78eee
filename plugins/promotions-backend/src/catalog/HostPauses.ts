import { LoggerService } from '@backstage/backend-plugin-api';
import { backoffDelay } from '@promotions/backstage-plugin-promotions-common/internal';
import { ForgePauses } from '@promotions/backstage-plugin-promotions-node/internal';
import { hostOf } from './references';

/** Backstage's URL reader does not expose `Retry-After`. */
const PAUSE = { initialMs: 60_000, maxMs: 15 * 60_000 };

/** Tracks the rate-limited document hosts, with exponential backoff. */
export class HostPauses {
  readonly #hosts = new Map<string, { count: number; until: number }>();

  constructor(
    private readonly options: {
      now(): Date;
      logger: LoggerService;
      forgePauses?: ForgePauses;
    },
  ) {}

  /** Also true while steps wait for the API limit of the URL's organization, which document reads share. */
  isPaused(url = ''): boolean {
    const nowMs = this.options.now().getTime();
    return (
      (this.#hosts.get(hostOf(url))?.until ?? 0) > nowMs ||
      !!this.options.forgePauses?.isIntegrationPaused(url, nowMs)
    );
  }

  /** Concurrent requests that hit the same limit count once. */
  pause(url: string): void {
    if (!this.isPaused(url)) {
      const host = hostOf(url);
      const count = (this.#hosts.get(host)?.count ?? 0) + 1;
      const ms = backoffDelay(count - 1, PAUSE);
      this.#hosts.set(host, {
        count,
        until: this.options.now().getTime() + ms,
      });
      this.options.logger.warn(
        `Rate limit exceeded on ${host}. Pausing document reads for ${
          ms / 1000
        } s.`,
      );
    }
  }

  resume(url: string): void {
    this.#hosts.delete(hostOf(url));
    this.options.forgePauses?.resumeIntegration(url);
  }
}
