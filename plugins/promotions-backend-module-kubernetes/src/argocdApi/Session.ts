import { backoffDelay } from '@promotions/backstage-plugin-promotions-common/internal';
import { ClusterError } from '../cluster';

/**
 * Argo CD locks an account after five failed logins, and resets the count after
 * five minutes without one. The portal's own plugin uses the same account.
 */
const REJECTION_BACKOFF = { initialMs: 6 * 60_000, maxMs: 60 * 60_000 };

/** Shares one login, or its rejection, among all requests of an account. */
export class Session {
  #login?: Promise<string>;
  #token?: string;
  #rejections = 0;
  #retryAt = Infinity;

  constructor(private readonly logIn: () => Promise<string>) {}

  /** @param expired - a token that Argo CD has rejected */
  getToken(expired?: string): Promise<string> {
    const isExpired = expired !== undefined && expired === this.#token;
    if (!this.#login || isExpired || performance.now() >= this.#retryAt) {
      this.#token = undefined;
      this.#retryAt = Infinity;
      this.#login = this.#renew();
    }
    return this.#login;
  }

  async #renew(): Promise<string> {
    try {
      this.#token = await this.logIn();
      this.#rejections = 0;
      return this.#token;
    } catch (error) {
      const isRejected = error instanceof ClusterError && error.status === 401;
      const delay = isRejected
        ? backoffDelay(this.#rejections++, REJECTION_BACKOFF)
        : 0;
      this.#retryAt = performance.now() + delay;
      throw error;
    }
  }
}
