import {
  instantName,
  sentence,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { createHash } from 'node:crypto';
import { z } from 'zod';
import { conditionalGet } from './conditionalRequests';
import { describeCredentials, ResolvedRepository } from './credentialsSetting';
import { TerminalError } from './errors';
import { ForgePauses, QuotaDialect } from './ForgePauses';
import { isUnreadable, withForgeStatus } from './forgeStatus';
import { OutboundResponse } from './outbound';
import { ForgeBusyError, ForgeCall } from './pullRequests';
import { parseJson } from './registry/responses';
import { readRequestedDelay } from './requestedDelay';
import { ForgeDialect } from './ForgeDialect';

const MAX_BYTES = 4 * 1024 * 1024;
const MAX_TEXT_LENGTH = 300;

/**
 * A request to a repository's API.
 *
 * @public
 */
export interface ForgeRequest {
  method?: 'GET' | 'PATCH' | 'POST' | 'PUT';
  /** Path relative to the repository, such as `/pulls/7`. */
  path: string;
  query?: Record<string, string>;
  body?: Record<string, unknown>;
  /** Defaults to 10,000. */
  timeoutMs?: number;
}

/**
 * REST API client for one repository, for modules that add a forge. Sends the
 * grant's token, redacts it from messages, makes GET requests conditional, and
 * pauses all requests with that token after a rate limit.
 *
 * @public
 */
export class ForgeApi {
  readonly #base: string;
  readonly #token: string;
  /** The value that follows the scheme in the `Authorization` header. */
  readonly #credential: string;
  readonly #pauses: ForgePauses;
  readonly #limit: { key: string; integrationUrl?: string };

  /**
   * @throws TerminalError if the API URL or the credentials are missing or
   * unsafe
   */
  constructor(
    private readonly call: ForgeCall,
    private readonly dialect: ForgeDialect,
    private readonly options: {
      /** The integration's `apiBaseUrl`. */
      apiBaseUrl: string | undefined;
      /** Path of the repository in the API, such as `/repos/acme/shop`. */
      path: string;
      now: () => Date;
    },
  ) {
    const { apiBaseUrl, path } = options;
    const url = new URL(call.repository.url);
    if (!apiBaseUrl) {
      throw new TerminalError(
        `No API URL is configured for ${url.host}. Ask an administrator to set \`apiBaseUrl\` of its integration.`,
      );
    }
    if (url.protocol === 'https:' && !apiBaseUrl.startsWith('https:')) {
      throw new TerminalError(
        `The API URL of ${url.host} is not encrypted, so the repository's credentials are not sent to it. Ask an administrator to set \`apiBaseUrl\` of its integration to an https URL.`,
      );
    }
    const token = call.repository.credentials?.password;
    if (!token) {
      throw new TerminalError(
        `No credentials for the API of ${url.href}. Ask an administrator to configure the integration for ${url.host} with ${dialect.credentials}, or to add a token to the grant.`,
      );
    }
    this.#token = token;
    const user = call.repository.credentials?.username;
    this.#credential =
      dialect.scheme === 'Basic'
        ? Buffer.from(`${user}:${token}`).toString('base64')
        : token;
    this.#base = `${apiBaseUrl.replace(/\/+$/, '')}${path}`;
    const { pauses = new ForgePauses(), integrationKey }: ResolvedRepository =
      call.repository;
    this.#pauses = pauses;
    this.#limit = {
      key: createHash('sha256').update(`${url.host} ${token}`).digest('base64'),
      integrationUrl: integrationKey && url.href,
    };
  }

  /**
   * Sends a request and returns the validated body. Throws on an unexpected
   * status.
   */
  async ask<T>(
    request: ForgeRequest,
    expected: { status: number; schema: z.ZodType<T> },
  ): Promise<T> {
    return this.read(await this.send(request), expected);
  }

  /**
   * Like `ask`, but returns undefined if the resource is missing or the
   * credentials cannot read it.
   */
  async askIfAllowed<T>(
    request: ForgeRequest,
    schema: z.ZodType<T>,
  ): Promise<T | undefined> {
    try {
      return await this.ask(request, { status: 200, schema });
    } catch (error) {
      if (isUnreadable(error)) {
        return undefined;
      }
      throw error;
    }
  }

  /** Returns the items of a paginated list, up to the given number of pages. */
  async pages<T>(
    { path, query }: ForgeRequest,
    schema: z.ZodType<T[]>,
    { pages, perPage }: { pages: number; perPage: number },
  ): Promise<T[]> {
    const found: T[] = [];
    for (let page = 1; page <= pages; page++) {
      const listed = await this.ask(
        { path, query: { ...query, per_page: `${perPage}`, page: `${page}` } },
        { status: 200, schema },
      );
      found.push(...listed);
      if (listed.length < perPage) {
        break;
      }
    }
    return found;
  }

  /**
   * Sends a request and returns the response, whatever its status.
   *
   * @throws ForgeBusyError if the forge is rate limiting
   */
  async send(request: ForgeRequest): Promise<OutboundResponse> {
    const { method = 'GET', path, query, body } = request;
    const { isRollback } = this.call;
    const { quota }: QuotaDialect = this.dialect;
    const shared = { ...this.#limit, method, isRollback };
    const own = quota
      ? { key: `${shared.key} ${quota.name}`, method, isRollback }
      : shared;
    const startMs = this.options.now().getTime();
    const pausedUntilMs =
      this.#pauses.admit(shared, startMs) ?? this.#pauses.admit(own, startMs);
    if (pausedUntilMs !== undefined) {
      throw this.#createBusyError(pausedUntilMs, startMs);
    }
    const search = query ? `?${new URLSearchParams(query)}` : '';
    const url = `${this.#base}${path}${search}`;
    const send = (headers: Record<string, string>) =>
      this.call.outbound.fetch(url, {
        method,
        headers: {
          ...this.dialect.headers,
          ...headers,
          authorization: `${this.dialect.scheme ?? 'Bearer'} ${
            this.#credential
          }`,
          ...(body && { 'content-type': 'application/json' }),
        },
        body: body && JSON.stringify(body),
        signal: this.call.signal,
        maxBytes: MAX_BYTES,
        timeoutMs: request.timeoutMs,
        forge: { repository: this.call.repository.url },
      });
    const response = await (method === 'GET'
      ? conditionalGet({ url, token: this.#credential }, send)
      : send({}));
    const now = this.options.now();
    if (this.dialect.isBusy(response)) {
      const delayMs = readRequestedDelay(response.headers, now);
      const limit = quota?.isExhausted(response) ? own : shared;
      throw this.#createBusyError(
        this.#pauses.recordLimit(limit, delayMs, now.getTime()),
        now.getTime(),
      );
    }
    this.#pauses.recordSuccess(shared, now.getTime());
    this.#pauses.recordSuccess(own, now.getTime());
    return response;
  }

  #createBusyError(untilMs: number, nowMs: number): ForgeBusyError {
    // Round up, because the message shows only minutes.
    const until = new Date(Math.ceil(untilMs / 60_000) * 60_000).toISOString();
    return new ForgeBusyError(
      `${this.dialect.name} rate limit exceeded. Paused until ${instantName(
        until,
      )}.`,
      untilMs - nowMs,
    );
  }

  /**
   * Returns the validated body of a response from `send`. Throws on an
   * unexpected status.
   */
  read<T>(
    response: OutboundResponse,
    expected: { status: number; schema: z.ZodType<T> },
  ): T {
    if (response.status !== expected.status) {
      throw this.refusal(response);
    }
    const body = parseJson(response.body);
    const parsed = expected.schema.safeParse(body);
    if (!parsed.success) {
      const reason =
        body === undefined
          ? "it is not JSON. Ask an administrator to check the integration's `apiBaseUrl` and any proxy."
          : z.prettifyError(parsed.error).slice(0, MAX_TEXT_LENGTH);
      throw new Error(
        `${this.dialect.name} returned an invalid response for ${this.call.repository.url}: ${reason}`,
      );
    }
    return parsed.data;
  }

  refusal(response: OutboundResponse): Error {
    const { repository } = this.call;
    const error = this.dialect.refusalOf(
      response,
      repository.url,
      this.told(response),
    );
    if (response.status === 401) {
      const used = describeCredentials(repository);
      error.message = `${sentence(error.message)} The request used ${used}.`;
    }
    return withForgeStatus(error, response.status);
  }

  /** Returns the sanitized error message of a response. */
  told(response: OutboundResponse): string {
    return this.shown(this.dialect.textOf(parseJson(response.body)));
  }

  /** Sanitizes text from the forge: one short line, with the token redacted. */
  shown(text: string): string {
    return text
      .replaceAll(this.#credential, '***')
      .replaceAll(this.#token, '***')
      .replace(/\p{Cc}/gu, ' ')
      .slice(0, MAX_TEXT_LENGTH);
  }
}
