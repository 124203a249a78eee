import { hash } from 'node:crypto';
import { Cache } from '../Cache';
import { Outbound } from '../outbound';
import { PushAccess, Session } from './Session';

/** Returns the backend's own `Authorization` header for a host, if any. */
export type Login = (
  host: string,
  signal: AbortSignal,
) => Promise<string | undefined>;

export function basicAuth(username: string, password: string): string {
  return `Basic ${Buffer.from(`${username}:${password}`).toString('base64')}`;
}

/**
 * Opens registry sessions, and caches tokens, rate limits and responses between
 * polls.
 */
export class Registries {
  readonly #cache = new Cache<string>();

  constructor(private readonly login: Login) {}

  /**
   * @param push - opens the repository for writing
   * @throws TerminalError that names the missing grant
   */
  async open(
    repository: string,
    { outbound, signal }: { outbound: Outbound; signal: AbortSignal },
    push?: PushAccess,
  ): Promise<Session> {
    const { credentials } = await outbound.repository(repository, {
      registryPush: push !== undefined,
    });
    const { protocol, host } = new URL(repository);
    let basic: string | undefined;
    if (credentials) {
      basic = basicAuth(credentials.username, credentials.password);
    } else if (protocol === 'https:') {
      basic = await this.login(host, signal);
    }
    const isCloudIdentity = !credentials && basic !== undefined;
    // Scope the cache to the credentials, so that callers cannot read each
    // other's data. A cloud identity stays the same when its token is renewed.
    const identity = isCloudIdentity ? 'cloud' : basic;
    const account = hash('sha256', `${host} ${identity}`, 'base64');
    return new Session({
      repository,
      outbound,
      signal,
      basic,
      isCloudIdentity,
      push,
      cache: {
        get: key => {
          const text = this.#cache.get(`${account} ${key}`);
          return text && JSON.parse(text);
        },
        set: (key, value) =>
          this.#cache.set(`${account} ${key}`, JSON.stringify(value)),
      },
    });
  }
}
