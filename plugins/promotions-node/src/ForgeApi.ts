import { z } from 'zod';
import { isTerminal, TerminalError } from './errors';
import { forgeBusy } from './forgeBusy';
import { OutboundResponse } from './outbound';
import { ForgeCall } from './pullRequests';

const MAX_BYTES = 4 * 1024 * 1024;
const MAX_TEXT = 300;

/**
 * One request to the API of a repository.
 *
 * @public
 */
export interface ForgeRequest {
  method?: 'GET' | 'PATCH' | 'POST' | 'PUT';
  /** Below that of the repository, such as `/pulls/7`. */
  path: string;
  query?: Record<string, string>;
  body?: Record<string, unknown>;
}

/**
 * What sets the REST API of one kind of forge apart.
 *
 * @public
 */
export interface ForgeDialect {
  /** For people, such as `GitHub`. */
  name: string;
  /** What an integration can have, such as `a token`. */
  credentials: string;
  headers: Record<string, string>;
  /** Whether the answer asks to come back later. */
  isBusy(response: OutboundResponse): boolean;
  /** What the parsed body of a refusal says for people. */
  textOf(body: unknown): string;
  /** The error for an answer that is not the wanted one. */
  refusalOf(
    response: OutboundResponse,
    repository: string,
    told: string,
  ): Error;
}

/**
 * The REST API of one repository, for modules that add a forge. It sends the
 * token of the grant, keeps it out of messages, and heeds rate limits.
 *
 * @public
 */
export class ForgeApi {
  readonly #base: string;
  readonly #token: string;

  /** @throws TerminalError where it cannot be reached as it is configured */
  constructor(
    private readonly call: ForgeCall,
    private readonly dialect: ForgeDialect,
    private readonly options: {
      /** Of the integration. */
      apiBaseUrl: string | undefined;
      /** Of the repository below it, such as `/repos/acme/shop`. */
      path: string;
      now: () => Date;
    },
  ) {
    const { apiBaseUrl, path } = options;
    const url = new URL(call.repository.url);
    if (!apiBaseUrl) {
      throw new TerminalError(
        `The address of the API of ${url.host} is unknown. Ask an administrator to set \`apiBaseUrl\` of its integration.`,
      );
    }
    if (url.protocol === 'https:' && !apiBaseUrl.startsWith('https:')) {
      throw new TerminalError(
        `The API of ${url.host} is configured without encryption, so the credentials of the repository are not sent to it. Ask an administrator to set \`apiBaseUrl\` of its integration to an address that begins with https.`,
      );
    }
    const token = call.repository.credentials?.password;
    if (!token) {
      throw new TerminalError(
        `There are no credentials for the API of ${url.href}. Ask an administrator to configure the integration of ${url.host} with ${dialect.credentials}, or to put a token into the grant.`,
      );
    }
    this.#token = token;
    this.#base = `${apiBaseUrl.replace(/\/+$/, '')}${path}`;
  }

  /** The answer, if its status is the one that is wanted. */
  async ask<T>(
    request: ForgeRequest,
    wanted: { status: number; schema: z.ZodType<T> },
  ): Promise<T> {
    return this.read(await this.send(request), wanted);
  }

  /**
   * The same, where the credentials may not allow to read it: undefined then,
   * and where it is not there.
   */
  async askIfAllowed<T>(
    request: ForgeRequest,
    schema: z.ZodType<T>,
  ): Promise<T | undefined> {
    try {
      return await this.ask(request, { status: 200, schema });
    } catch (error) {
      if (isTerminal(error)) {
        return undefined;
      }
      throw error;
    }
  }

  /** The items of a list, from at most so many pages. */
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
   * The answer whatever it is.
   *
   * @throws ForgeBusyError when it is asked to come back later
   */
  async send(request: ForgeRequest): Promise<OutboundResponse> {
    const { method = 'GET', path, query, body } = request;
    const search = query ? `?${new URLSearchParams(query)}` : '';
    const response = await this.call.outbound.fetch(
      `${this.#base}${path}${search}`,
      {
        method,
        headers: {
          ...this.dialect.headers,
          authorization: `Bearer ${this.#token}`,
          ...(body && { 'content-type': 'application/json' }),
        },
        body: body && JSON.stringify(body),
        signal: this.call.signal,
        maxBytes: MAX_BYTES,
        forge: { repository: this.call.repository.url },
      },
    );
    if (this.dialect.isBusy(response)) {
      throw forgeBusy(this.dialect.name, response.headers, this.options.now());
    }
    return response;
  }

  /** What an answer of `send` holds, if its status is the one that is wanted. */
  read<T>(
    response: OutboundResponse,
    wanted: { status: number; schema: z.ZodType<T> },
  ): T {
    if (response.status !== wanted.status) {
      throw this.refusal(response);
    }
    const body = parse(response.body);
    const parsed = wanted.schema.safeParse(body);
    if (!parsed.success) {
      const why =
        body === undefined
          ? 'it is not JSON. Ask an administrator whether `apiBaseUrl` of the integration is right, or a proxy answers in its place.'
          : z.prettifyError(parsed.error).slice(0, MAX_TEXT);
      throw new Error(
        `${this.dialect.name} gave an answer about ${this.call.repository.url} that is not valid: ${why}`,
      );
    }
    return parsed.data;
  }

  refusal(response: OutboundResponse): Error {
    const { url } = this.call.repository;
    return this.dialect.refusalOf(response, url, this.told(response));
  }

  /** What the forge says for people in a refusal. */
  told(response: OutboundResponse): string {
    return this.shown(this.dialect.textOf(parse(response.body)));
  }

  /** A text of the forge as one short line, without the token. */
  shown(text: string): string {
    return text
      .replaceAll(this.#token, '***')
      .replace(/\p{Cc}/gu, ' ')
      .slice(0, MAX_TEXT);
  }
}

function parse(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}
