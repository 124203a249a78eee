import {
  Outbound,
  OutboundRequest,
  OutboundResponse,
} from '@promotions/backstage-plugin-promotions-node';
import { z } from 'zod';
import {
  notUnderstood,
  pauseOf,
  readJson,
  refusal,
  tokenService,
} from './answers';

/**
 * A cache scoped to one host and one set of credentials. Entries may be evicted
 * at any time.
 */
export interface Memory {
  get<T>(key: string): T | undefined;
  set(key: string, value: unknown): void;
}

interface Pass {
  authorization: string;
  until: number;
}

const tokenAnswer = z.object({
  token: z.string().nullish(),
  access_token: z.string().nullish(),
  expires_in: z.number().positive().catch(60),
});

const MAX_BYTES = 4 * 1024 * 1024;
/**
 * Harbor returns 412 for a vulnerable image, which must not hide the image that
 * fixes it.
 */
const NOT_TO_BE_HAD = [404, 412];

/** One poll of one repository. Handles authentication and rate limits. */
export class Session {
  readonly memory: Memory;
  #signingIn?: Promise<string>;

  constructor(
    private readonly options: {
      repository: string;
      outbound: Outbound;
      signal: AbortSignal;
      basic?: string;
      memory: Memory;
    },
  ) {
    this.memory = options.memory;
  }

  /** @returns undefined if the resource is missing or blocked by a policy */
  async find(
    url: string,
    request: OutboundRequest = {},
  ): Promise<OutboundResponse | undefined> {
    const { basic, repository } = this.options;
    // Azure uses separate scopes for listing and pulling.
    const key = `token ${repository} ${url.includes('/tags/list?')}`;
    const pass = this.memory.get<Pass>(key);
    const token =
      pass && pass.until > Date.now() ? pass.authorization : undefined;
    const takesBasic = this.memory.get(`basic ${repository}`);
    let response = await this.#send(url, request, takesBasic ? basic : token);
    if (response.status === 401) {
      const service = tokenService(response.headers['www-authenticate']);
      this.memory.set(`basic ${repository}`, !service);
      if (service) {
        this.#signingIn ??= this.#signIn(service, key).finally(() => {
          this.#signingIn = undefined;
        });
        response = await this.#send(url, request, await this.#signingIn);
      } else if (basic && !takesBasic) {
        response = await this.#send(url, request, basic);
      }
    }
    return NOT_TO_BE_HAD.includes(response.status)
      ? undefined
      : this.#accepted(response);
  }

  /**
   * For servers that hide private resources instead of sending an
   * authentication challenge.
   */
  sendCredentialsAtOnce(): void {
    this.memory.set(`basic ${this.options.repository}`, true);
  }

  /**
   * Fetches conditionally, and returns the cached value if the ETag is
   * unchanged.
   */
  async poll<T>(
    url: string,
    how: Pick<OutboundRequest, 'maxBytes' | 'timeoutMs'> & {
      read(response: OutboundResponse): T;
      mayKeep?(value: T): boolean;
    },
  ): Promise<T> {
    const { read, mayKeep = () => true, ...limits } = how;
    const known = this.memory.get<{ etag: string; value: T }>(url);
    const response = await this.find(url, {
      ...limits,
      headers: known ? { 'if-none-match': known.etag } : {},
    });
    if (!response) {
      throw refusal(404, false);
    }
    if (known && response.status === 304) {
      return known.value;
    }
    const value = read(response);
    const { etag } = response.headers;
    if (etag && mayKeep(value)) {
      this.memory.set(url, { etag, value });
    }
    return value;
  }

  async #signIn(service: URL, key: string): Promise<string> {
    const { basic, repository } = this.options;
    const { protocol, pathname } = new URL(repository);
    if (protocol === 'https:' && service.protocol !== 'https:') {
      throw new Error(
        "The registry's token service does not use https, so credentials are not sent to it. Ask the registry's administrator to correct its external URL.",
      );
    }
    if (!service.searchParams.has('scope')) {
      service.searchParams.set('scope', `repository:${pathname.slice(1)}:pull`);
    }
    const response = this.#accepted(await this.#send(service.href, {}, basic));
    const answer = readJson(response, tokenAnswer, 'a token');
    const token = answer.token || answer.access_token;
    if (!token) {
      throw notUnderstood(response, 'a token');
    }
    const pass: Pass = {
      authorization: `Bearer ${token}`,
      until: Date.now() + 0.9 * answer.expires_in * 1000,
    };
    this.memory.set(key, pass);
    return pass.authorization;
  }

  #accepted(response: OutboundResponse): OutboundResponse {
    if (response.status !== 200 && response.status !== 304) {
      throw refusal(response.status, Boolean(this.options.basic));
    }
    return response;
  }

  async #send(
    url: string,
    request: OutboundRequest,
    authorization?: string,
  ): Promise<OutboundResponse> {
    const { outbound, repository, signal } = this.options;
    this.#assertNoPause();
    const response = await outbound.fetch(url, {
      maxBytes: MAX_BYTES,
      ...request,
      headers: { ...request.headers, ...(authorization && { authorization }) },
      registry: { repository },
      signal,
    });
    const pause = pauseOf(response);
    if (pause) {
      this.memory.set('pause', Date.now() + pause);
      this.#assertNoPause();
    }
    return response;
  }

  #assertNoPause(): void {
    const until = this.memory.get<number>('pause') ?? 0;
    if (until > Date.now()) {
      const time = new Date(until).toISOString().slice(11, 19);
      const mend = this.options.basic
        ? ''
        : ' Most registries allow more requests if the grant has `credentials`.';
      throw new Error(
        `Registry rate limit exceeded. Retrying after ${time} UTC.${mend}`,
      );
    }
  }
}
