import { DiscoveryService, LoggerService } from '@backstage/backend-plugin-api';
import {
  NotificationSendOptions,
  NotificationService,
} from '@backstage/plugin-notifications-node';

export interface OptionalNotificationsOptions {
  service: NotificationService;
  discovery: DiscoveryService;
  logger: LoggerService;
  /** Monotonic clock in milliseconds. */
  monotonic?: () => number;
}

/** Grace period for a notifications plugin that is still starting. */
const STARTUP_GRACE_MS = 60_000;
/** Time to cache that the plugin is not installed. */
const ABSENT_TTL_MS = 10 * 60_000;

/**
 * Sends Backstage notifications if that plugin is installed. Otherwise logs
 * this once and drops them; the timeline and the inbox have the same
 * information.
 */
export class OptionalNotifications implements NotificationService {
  readonly #monotonic: () => number;
  readonly #startedAt: number;
  #absentSince?: number;
  #hasLogged = false;

  constructor(private readonly options: OptionalNotificationsOptions) {
    this.#monotonic = options.monotonic ?? (() => performance.now());
    this.#startedAt = this.#monotonic();
  }

  async send(notification: NotificationSendOptions): Promise<void> {
    if (
      this.#absentSince !== undefined &&
      this.#monotonic() - this.#absentSince < ABSENT_TTL_MS
    ) {
      return;
    }
    try {
      await this.options.service.send(notification);
      this.#absentSince = undefined;
    } catch (error) {
      const now = this.#monotonic();
      if (
        now - this.#startedAt < STARTUP_GRACE_MS ||
        !(await this.#isAbsent(error))
      ) {
        throw error;
      }
      this.#absentSince = now;
      if (!this.#hasLogged) {
        this.#hasLogged = true;
        this.options.logger.info(
          'The notifications plugin is not installed, so approvals and failures are only shown on the pages of Promotions.',
        );
      }
    }
  }

  /** The error only includes the status, so probe the plugin separately. */
  async #isAbsent(error: unknown): Promise<boolean> {
    if (!/\b404\b/.test(String(error))) {
      return false;
    }
    const url = await this.options.discovery.getBaseUrl('notifications');
    // Another backend responds with 404 until it has set up its plugins.
    const readiness = new URL('/.backstage/health/v1/readiness', url);
    if ((await fetch(readiness)).status === 503) {
      return false;
    }
    // Every backend plugin serves this path without authentication.
    const { status } = await fetch(`${url}/.backstage/auth/v1/jwks.json`);
    return status === 404;
  }
}
