import { HostError } from '../network/hostFailure';
import { Outbound, OutboundRequest, OutboundResponse } from '../outbound';
import { z } from 'zod';
import { addressOf } from './address';
import {
  unexpectedResponse,
  isRefusal,
  lifetimeOf,
  retryDelayOf,
  readJson,
  statusError,
  tokenService,
} from './responses';

/**
 * A cache scoped to one host and one set of credentials. Entries may be evicted
 * at any time.
 */
export interface SessionCache {
  get<T>(key: string): T | undefined;
  set(key: string, value: unknown): void;
}

export interface PushAccess {
  /** Path of a repository in the same registry whose blobs are mounted. */
  mountFrom?: string;
}

interface CachedToken {
  authorization: string;
  until: number;
}

const tokenResponseSchema = z.object({
  token: z.string().nullish(),
  access_token: z.string().nullish(),
  expires_in: z.number().positive().optional().catch(undefined),
});

/** Harbor uses `NOT_FOUND`. The other codes are from the distribution specification. */
const missingSchema = z.object({
  errors: z
    .array(
      z.object({
        code: z.enum(['MANIFEST_UNKNOWN', 'NAME_UNKNOWN', 'NOT_FOUND']),
      }),
    )
    .min(1),
});

const MAX_BYTES = 4 * 1024 * 1024;
/**
 * Harbor returns 412 for a vulnerable image, which must not hide the image that
 * fixes it.
 */
const UNAVAILABLE_STATUSES = [404, 412];

/**
 * One poll of, or push to, one repository. Handles authentication and rate limits.
 */
export class Session {
  readonly cache: SessionCache;
  #signingIn?: Promise<string>;

  constructor(
    private readonly options: {
      repository: string;
      outbound: Outbound;
      signal: AbortSignal;
      basic?: string;
      /** Whether `basic` is the backend's own token instead of a grant's. */
      isCloudIdentity?: boolean;
      push?: PushAccess;
      cache: SessionCache;
    },
  ) {
    this.cache = options.cache;
  }

  /** @returns undefined if the resource is missing or blocked by a policy */
  async find(
    url: string,
    request: OutboundRequest = {},
  ): Promise<OutboundResponse | undefined> {
    return this.found(await this.send(url, request));
  }

  /**
   * Like `find`, for callers that report a resource as missing.
   *
   * @returns undefined only if the registry states that it does not exist
   */
  async findOrConfirmMissing(
    url: string,
    request: Pick<OutboundRequest, 'headers'>,
  ): Promise<OutboundResponse | undefined> {
    const response = await this.send(url, request);
    if (response.status !== 404) {
      return this.#accepted(response);
    }
    // A proxy without a route to the registry returns 404 too.
    readJson(response, missingSchema, 'a manifest or an error code');
    return undefined;
  }

  /** Interprets a response like `find`. */
  found(response: OutboundResponse): OutboundResponse | undefined {
    return UNAVAILABLE_STATUSES.includes(response.status)
      ? undefined
      : this.#accepted(response);
  }

  /**
   * Sends an authenticated request, and returns a response of any status.
   *
   * @throws HostError if the token service rejects the credentials
   */
  async send(url: string, request: OutboundRequest): Promise<OutboundResponse> {
    const { basic, repository } = this.options;
    // An upload location on another host is authorized by its URL.
    if (
      request.upload &&
      new URL(url).origin !== new URL(addressOf(repository).api).origin
    ) {
      return this.#send(url, request);
    }
    // Azure uses separate scopes for listing and pulling.
    const isList = url.includes('/tags/list?');
    const key = `challenge ${repository} ${isList} ${this.#pushScopes()}`;
    const takesBasic = this.cache.get(`basic ${repository}`);
    let response = await this.#send(
      url,
      request,
      takesBasic ? basic : await this.#currentToken(key, request),
    );
    if (response.status === 401 && !request.upload) {
      const service = tokenService(response.headers['www-authenticate']);
      this.cache.set(`basic ${repository}`, !service);
      if (service) {
        response = await this.#send(
          url,
          request,
          await this.#newToken(key, service.href),
        );
      } else if (basic && !takesBasic) {
        response = await this.#send(url, request, basic);
      }
    }
    await this.#assertValidLogin(response);
    return response;
  }

  /**
   * For servers that hide private resources instead of sending an
   * authentication challenge.
   */
  usePreemptiveAuth(): void {
    this.cache.set(`basic ${this.options.repository}`, true);
  }

  /**
   * Fetches conditionally, and returns the cached value if the ETag is
   * unchanged.
   */
  async poll<T>(
    url: string,
    pollOptions: Pick<OutboundRequest, 'maxBytes' | 'timeoutMs'> & {
      read(response: OutboundResponse): T;
      isCacheable?(value: T): boolean;
      /** The result if the registry rejects the query as invalid. */
      ifRejected?: T;
    },
  ): Promise<T> {
    const {
      read,
      isCacheable = () => true,
      ifRejected,
      ...limits
    } = pollOptions;
    const cached = this.cache.get<{ etag: string; value: T }>(url);
    const response = await this.send(url, {
      ...limits,
      headers: cached ? { 'if-none-match': cached.etag } : {},
    });
    if (ifRejected && [400, 405].includes(response.status)) {
      return ifRejected;
    }
    this.#accepted(response);
    if (cached && response.status === 304) {
      return cached.value;
    }
    const value = read(response);
    const { etag } = response.headers;
    if (etag && isCacheable(value)) {
      this.cache.set(url, { etag, value });
    }
    return value;
  }

  /** Renews an expired token without waiting for the challenge to be repeated. */
  async #currentToken(challengeKey: string, { upload }: OutboundRequest) {
    const service = this.cache.get<string>(challengeKey);
    if (!service) {
      return undefined;
    }
    const token = this.cache.get<CachedToken>(this.#tokenKey(service));
    // An upload uses the cached token regardless of its expiry: it directly
    // follows another request, and its stream cannot be sent a second time.
    return token && (upload || token.until > Date.now())
      ? token.authorization
      : this.#newToken(challengeKey, service);
  }

  async #newToken(challengeKey: string, service: string): Promise<string> {
    this.#signingIn ??= this.#signIn(service).finally(() => {
      this.#signingIn = undefined;
    });
    // Forget the challenge on failure, because the token service may have moved.
    const token = await this.#signingIn.catch(error => {
      this.cache.set(challengeKey, '');
      throw error;
    });
    this.cache.set(challengeKey, service);
    return token;
  }

  /** Requests with the same challenge share a token. */
  #tokenKey(service: string): string {
    return `token ${this.options.repository} ${service} ${this.#pushScopes()}`;
  }

  async #signIn(url: string): Promise<string> {
    const service = new URL(url);
    const { basic, repository } = this.options;
    const { protocol, pathname } = new URL(repository);
    if (protocol === 'https:' && service.protocol !== 'https:') {
      throw new Error(
        "The registry's token service does not use https, so credentials are not sent to it. Ask the registry's administrator to correct its external URL.",
      );
    }
    const login = new URL(service);
    login.searchParams.delete('scope');
    this.cache.set(`login ${repository}`, login.href);
    if (this.options.push) {
      service.searchParams.delete('scope');
      this.#pushScopes().forEach(it =>
        service.searchParams.append('scope', it),
      );
    } else if (!service.searchParams.has('scope')) {
      service.searchParams.set('scope', `repository:${pathname.slice(1)}:pull`);
    }
    const response = await this.#send(service.href, {}, basic);
    if (response.status === 404) {
      // A 404 from the token service does not mean that the repository is
      // missing.
      throw unexpectedResponse(response, 'a token');
    }
    if (basic && response.status === 401) {
      throw statusError(401, this.#credentials(), true);
    }
    await this.#assertValidLogin(response);
    const body = readJson(
      this.#accepted(response),
      tokenResponseSchema,
      'a token',
    );
    const token = body.token || body.access_token;
    if (!token) {
      throw unexpectedResponse(response, 'a token');
    }
    const cachedToken: CachedToken = {
      authorization: `Bearer ${token}`,
      until: Date.now() + 0.9 * (body.expires_in ?? lifetimeOf(token)) * 1000,
    };
    this.cache.set(this.#tokenKey(url), cachedToken);
    return cachedToken.authorization;
  }

  /**
   * Also used for reading, because some registries deny a pull from a
   * repository that the push will create.
   */
  #pushScopes(): string[] {
    const { repository, push } = this.options;
    return push
      ? [
          `repository:${new URL(repository).pathname.slice(1)}:pull,push`,
          ...(push.mountFrom ? [`repository:${push.mountFrom}:pull`] : []),
        ]
      : [];
  }

  /**
   * After a refusal, requests a token without a scope, as `docker login` does.
   * The refusal alone is ambiguous: Harbor returns the same 401 for a forbidden
   * project and for expired credentials, and GHCR returns 403 for the latter.
   */
  async #assertValidLogin({ status }: OutboundResponse): Promise<void> {
    const { basic } = this.options;
    const url = basic && isRefusal(status) && this.#loginUrl();
    if (url && isRefusal((await this.#send(url, {}, basic)).status)) {
      throw statusError(status, this.#credentials(), true);
    }
  }

  /** The token service without a scope, if the registry has named one. */
  #loginUrl(): string | undefined {
    return this.cache.get<string>(`login ${this.options.repository}`);
  }

  #credentials(): 'grant' | 'cloud' | undefined {
    const { basic, isCloudIdentity } = this.options;
    const source = isCloudIdentity ? 'cloud' : 'grant';
    return basic ? source : undefined;
  }

  #accepted(response: OutboundResponse): OutboundResponse {
    const { status } = response;
    if (status === 200 || status === 304) {
      return response;
    }
    const credentials = this.#credentials();
    // Without a token service, the credentials are sent with every request, so
    // a 401 means that the login was rejected.
    const isLogin = credentials !== undefined && !this.#loginUrl();
    throw statusError(status, credentials, isLogin && status === 401);
  }

  async #send(
    url: string,
    request: OutboundRequest,
    authorization?: string,
  ): Promise<OutboundResponse> {
    const { outbound, repository, signal, basic, isCloudIdentity, push } =
      this.options;
    const { origin } = new URL(repository);
    // Never send the token of a cloud identity to another host, because it is
    // also valid for the cloud vendor's other APIs.
    if (
      isCloudIdentity &&
      authorization === basic &&
      new URL(url).origin !== origin
    ) {
      throw new Error(
        `The backend's cloud identity is sent only to ${origin}, but the registry refers to another host. Ask an administrator to add \`credentials\` to the grant.`,
      );
    }
    this.#assertNoPause();
    const response = await outbound.fetch(url, {
      maxBytes: MAX_BYTES,
      ...request,
      headers: { ...request.headers, ...(authorization && { authorization }) },
      registry: { repository, ...(push && { push: true }) },
      signal,
    });
    const pause = retryDelayOf(response);
    if (pause) {
      this.cache.set('pause', Date.now() + pause);
      this.#assertNoPause();
    }
    return response;
  }

  #assertNoPause(): void {
    const until = this.cache.get<number>('pause') ?? 0;
    if (until > Date.now()) {
      const time = new Date(until).toISOString().slice(11, 19);
      const hint = this.options.basic
        ? ''
        : ' Most registries allow more requests if the grant has `credentials`.';
      throw new HostError(
        `Registry rate limit exceeded. Retrying after ${time} UTC.${hint}`,
        'unavailable',
      );
    }
  }
}
