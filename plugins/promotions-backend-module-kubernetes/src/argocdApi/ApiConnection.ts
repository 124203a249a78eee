import {
  OutboundResponse,
  readCertificates,
  sendRequest,
} from '@promotions/backstage-plugin-promotions-node/internal';
import { Agent } from 'node:http';
import { ClusterError } from '../cluster';
import { lines } from '../cluster/proxy';
import {
  notArgoCd,
  streamStalled,
  TIMEOUT,
  toConnectionError,
  toResponseError,
  unusableCaFile,
} from './errors';
import { Session } from './Session';
import { Account, InstanceSettings } from './settings';

const TIMEOUT_MS = 20_000;
const MAX_RESPONSE_BYTES = 64 * 2 ** 20;
const MAX_SOCKETS = 16;

export interface ApiRequest {
  /** Relative to `/api/v1`. */
  path: string;
  query?: Record<string, string | undefined>;
  /** Defaults to `GET`. */
  method?: 'POST' | 'DELETE';
  /** Sent as JSON. */
  body?: object | string;
  signal?: AbortSignal;
  /** For a stream, the longest silence. */
  timeoutMs?: number;
}

type Exchange = ApiRequest & { signal: AbortSignal; stream?: boolean };

/** Sends the requests of one account to Argo CD. Failures are thrown as `ClusterError`. */
export class ApiConnection {
  readonly #agents = new Map<typeof Agent, Agent>();
  readonly #session = new Session(() => this.#logIn());

  constructor(
    readonly instance: Pick<
      InstanceSettings,
      'name' | 'url' | 'caFile' | 'serverName'
    >,
    readonly account: Account,
  ) {}

  json<T>(request: ApiRequest): Promise<T> {
    return this.#json(request, it => this.#sendAuthorized(it));
  }

  /** Yields the results of server-sent events, and undefined for each keep-alive. Ends only with an error. */
  async *events<T>(request: ApiRequest): AsyncGenerator<T | undefined> {
    const { name } = this.instance;
    const { signal, timer, end } = startDeadline(request, () =>
      streamStalled(name, TIMEOUT),
    );
    try {
      const { stream } = await this.#sendAuthorized({
        ...request,
        signal,
        stream: true,
      });
      for await (const line of lines(name, stream!.setEncoding('utf8'))) {
        timer.refresh();
        if (line.startsWith(':')) {
          yield undefined;
        } else if (line.trim()) {
          const event = parseObject<{ result?: T }>(line.replace(/^data:/, ''));
          if (!event?.result) {
            throw event ? streamStalled(name) : notArgoCd(name, 200);
          }
          yield event.result;
        }
      }
      throw streamStalled(name);
    } catch (error) {
      throw signal.aborted ? signal.reason : toConnectionError(name, error);
    } finally {
      end();
    }
  }

  /**
   * Closes the pooled connections. The fault that ended a stream may have left them open but dead.
   */
  closeIdleConnections(): void {
    for (const { freeSockets } of this.#agents.values()) {
      Object.values(freeSockets)
        .flat()
        .forEach(socket => socket?.destroy());
    }
  }

  close(): void {
    this.#agents.forEach(agent => agent.destroy());
  }

  async #json<T>(
    request: ApiRequest,
    send: (exchange: Exchange) => Promise<OutboundResponse>,
  ): Promise<T> {
    const { name } = this.instance;
    const { signal, end } = startDeadline(
      request,
      () =>
        new ClusterError(`Argo CD ${name} did not respond in time.`, {
          reason: TIMEOUT,
          hostFailure: 'noResponse',
        }),
    );
    try {
      const value = parseObject<T>((await send({ ...request, signal })).body);
      if (!value) {
        throw notArgoCd(name, 200);
      }
      return value;
    } catch (error) {
      throw signal.aborted ? signal.reason : toConnectionError(name, error);
    } finally {
      end();
    }
  }

  async #logIn(): Promise<string> {
    if ('token' in this.account) {
      return this.account.token;
    }
    const { username, password } = this.account;
    const { token } = await this.#json<{ token?: string }>(
      { method: 'POST', path: '/session', body: { username, password } },
      async it => this.#assertOk(await this.#send(it), password),
    );
    if (!token) {
      throw notArgoCd(this.instance.name, 200);
    }
    return token;
  }

  async #sendAuthorized(exchange: Exchange): Promise<OutboundResponse> {
    let token = await this.#session.getToken();
    let response = await this.#send(exchange, token);
    if (response.status === 401 && 'password' in this.account) {
      token = await this.#session.getToken(token);
      response = await this.#send(exchange, token);
    }
    return this.#assertOk(response, token);
  }

  /** @param secret - removed from the error, because a gateway may quote the request */
  #assertOk(response: OutboundResponse, secret: string): OutboundResponse {
    if (response.status === 200) {
      return response;
    }
    const body = parseObject(response.body, (_, value) =>
      typeof value === 'string' ? value.replaceAll(secret, '***') : value,
    );
    throw toResponseError(
      this.instance.name,
      this.account,
      response.status,
      body,
    );
  }

  #send(
    { path, query = {}, method, body, signal, stream }: Exchange,
    token?: string,
  ) {
    const url = new URL(`${this.instance.url}/api/v1${path}`);
    for (const [key, value] of Object.entries(query)) {
      if (value !== undefined) {
        url.searchParams.set(key, value);
      }
    }
    return sendRequest({
      url,
      method: method ?? 'GET',
      headers: {
        // Argo CD sends keep-alives only for this type.
        accept: stream ? 'text/event-stream' : 'application/json',
        ...(token && { authorization: `Bearer ${token}` }),
        ...(method && { 'content-type': 'application/json' }),
      },
      body: body && JSON.stringify(body),
      ca: this.#readCa(),
      serverName: this.instance.serverName,
      signal,
      stream,
      maxBytes: MAX_RESPONSE_BYTES,
      // A request is repeated if its pooled connection breaks, which is safe only for reads.
      pool: method || stream ? undefined : type => this.#getAgent(type),
    });
  }

  /** Reads the file for each request, so that a renewed certificate needs no restart. */
  #readCa(): string | undefined {
    const { name, caFile } = this.instance;
    const ca = caFile && readCertificates(caFile).join('\n');
    if (ca === '') {
      throw unusableCaFile(name);
    }
    return ca;
  }

  #getAgent(Type: typeof Agent): Agent {
    const agent =
      this.#agents.get(Type) ??
      new Type({ keepAlive: true, maxSockets: MAX_SOCKETS, timeout: 60_000 });
    this.#agents.set(Type, agent);
    return agent;
  }
}

/** Returns a signal for one request, so that no listener remains on the caller's. */
function startDeadline(
  { signal, timeoutMs = TIMEOUT_MS }: ApiRequest,
  timeoutError: () => Error,
) {
  signal?.throwIfAborted();
  const controller = new AbortController();
  const forward = () => controller.abort(signal?.reason);
  const timer = setTimeout(() => controller.abort(timeoutError()), timeoutMs);
  signal?.addEventListener('abort', forward);
  const end = () => {
    clearTimeout(timer);
    signal?.removeEventListener('abort', forward);
  };
  return { signal: controller.signal, timer, end };
}

function parseObject<T>(...args: Parameters<typeof JSON.parse>): T | undefined {
  try {
    const value = JSON.parse(...args);
    return value && typeof value === 'object' ? value : undefined;
  } catch {
    return undefined;
  }
}
