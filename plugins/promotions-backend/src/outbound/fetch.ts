import {
  OutboundRequest,
  OutboundResponse,
  TerminalError,
} from '@promotions/backstage-plugin-promotions-node';
import http from 'node:http';
import { isIP, LookupFunction } from 'node:net';
import { AddressRules } from './addresses';
import { Connections } from './Connections';
import { checkHeaders, checkMethod } from './headers';
import { checkedAddresses, checking, LookupAll, pinned } from './lookup';
import { CheckedRequest, send } from './request';
import { hostnameOf, parseHttpUrl } from './urls';

const DEFAULT_TIMEOUT_MS = 10_000;
const DEFAULT_MAX_BYTES = 1024 * 1024;
const MAX_REDIRECTS = 5;
const NOT_GRANTED: AddressRules = { allowLoopback: false, publicOnly: true };

/** A request before it is known where it goes. */
type Prepared = Omit<CheckedRequest, 'lookup' | 'agent'>;

/**
 * Sends a request to an address that has been granted, and follows redirects
 * within its origin.
 *
 * @throws TerminalError for what is never done; other errors may pass
 */
export async function checkedFetch(
  url: URL,
  request: OutboundRequest,
  options: {
    rules: AddressRules;
    lookup: LookupAll;
    beforeEffect?: () => Promise<void>;
    /** Throws where a redirect must not be followed. */
    check?: (url: URL) => void;
    /** Of another origin to which a registry redirects, if a grant covers it. */
    rulesOf?: (url: URL) => AddressRules | undefined;
    /** Certificates of authorities in PEM, in place of those that are known. */
    ca?: string;
    /** Left out: each request has a connection of its own. */
    connections?: Connections;
  },
): Promise<OutboundResponse> {
  const prepared = {
    url,
    method: checkMethod(request.method ?? 'GET'),
    headers: checkHeaders(request.headers ?? {}),
    body: request.body,
    maxBytes: request.maxBytes ?? DEFAULT_MAX_BYTES,
    ca: options.ca,
  };
  if (request.registry && !['GET', 'HEAD'].includes(prepared.method)) {
    throw new TerminalError('Registries are only read. Use GET or HEAD.');
  }
  return withDeadline(request, async signal => {
    let next: Prepared = { ...prepared, signal };
    for (let hops = 0; hops <= MAX_REDIRECTS; hops++) {
      const onlyLooks = ['GET', 'HEAD'].includes(next.method);
      const route = await routeTo(next.url, {
        ...options,
        rules:
          next.url.origin === url.origin
            ? options.rules
            : options.rulesOf?.(next.url) ?? NOT_GRANTED,
        connections: onlyLooks ? options.connections : undefined,
      });
      if (!onlyLooks) {
        await options.beforeEffect?.();
      }
      signal.throwIfAborted();
      const response = await send({ ...next, ...route });
      const target = redirectOf(next.url, response, Boolean(request.registry));
      if (!target) {
        if (next.url.origin !== url.origin) {
          // Storage has no say in where the credentials of a registry go.
          delete response.headers['www-authenticate'];
        }
        return response;
      }
      options.check?.(target);
      next = redirected(next, target, response.status);
    }
    throw new TerminalError(
      `The other system redirects more than ${MAX_REDIRECTS} times.`,
    );
  });
}

/** How to get there, by a connection that may be open already. */
async function routeTo(
  url: URL,
  options: {
    rules: AddressRules;
    lookup: LookupAll;
    connections?: Connections;
  },
): Promise<{ lookup: LookupFunction; agent: http.Agent | false }> {
  const { rules, lookup, connections } = options;
  if (connections && !isIP(hostnameOf(url))) {
    return {
      lookup: checking(url, rules, lookup),
      agent: connections.for(url, rules),
    };
  }
  const addresses = await checkedAddresses(url, rules, lookup);
  return {
    lookup: pinned(addresses),
    agent: connections?.for(url, rules) ?? false,
  };
}

/**
 * Within the same origin only: another one would need a grant of its own. But
 * registries keep their content on public hosts that nobody can list.
 */
function redirectOf(
  url: URL,
  response: OutboundResponse,
  toStorage: boolean,
): URL | undefined {
  const { status, headers } = response;
  if (![301, 302, 303, 307, 308].includes(status) || !headers.location) {
    return undefined;
  }
  const target = URL.canParse(headers.location, url.href)
    ? parseHttpUrl(new URL(headers.location, url).href)
    : undefined;
  if (
    toStorage &&
    target &&
    ['https:', url.protocol].includes(target.protocol)
  ) {
    return target;
  }
  if (target?.origin !== url.origin) {
    throw new TerminalError(
      `The other system redirects to ${
        target ? 'another address' : 'no address'
      }, which is not followed. Use the address that it leads to, where that is granted.`,
      // For the log alone.
      { cause: target && new Error(`It redirects to ${target.origin}.`) },
    );
  }
  return target;
}

/** As browsers do: only 307 and 308 send the same request again. */
function redirected(request: Prepared, url: URL, status: number): Prepared {
  if (url.origin !== request.url.origin) {
    const { accept = '*/*', 'if-none-match': etag } = request.headers;
    const headers = checkHeaders({
      accept,
      ...(etag && { 'if-none-match': etag }),
    });
    return { ...request, url, headers, body: undefined };
  }
  const same =
    status === 307 ||
    status === 308 ||
    ['GET', 'HEAD'].includes(request.method);
  return same
    ? { ...request, url }
    : { ...request, url, method: 'GET', body: undefined };
}

/** One span of time for everything, however slowly the answer drips. */
async function withDeadline<T>(
  { signal, timeoutMs = DEFAULT_TIMEOUT_MS }: OutboundRequest,
  call: (signal: AbortSignal) => Promise<T>,
): Promise<T> {
  signal?.throwIfAborted();
  const controller = new AbortController();
  const stop = () => controller.abort(signal?.reason);
  signal?.addEventListener('abort', stop, { once: true });
  let isLate = false;
  const timer = setTimeout(() => {
    isLate = true;
    controller.abort();
  }, timeoutMs);
  try {
    return await call(controller.signal);
  } catch (error) {
    signal?.throwIfAborted();
    if (isLate) {
      throw new Error(
        `The other system did not answer within ${timeoutMs / 1000} s.`,
        { cause: error },
      );
    }
    throw inWords(error);
  } finally {
    // Not left to run out: there may be thousands of them.
    clearTimeout(timer);
    signal?.removeEventListener('abort', stop);
  }
}

/** Of errors that have no words but the address, which is not for everybody. */
const WORDS: Readonly<Record<string, string>> = {
  ECONNREFUSED: 'The other system refuses connections',
  ECONNRESET: 'The other system closed the connection',
  EHOSTUNREACH: 'The other system cannot be reached',
  ENETUNREACH: 'The other system cannot be reached',
  ETIMEDOUT: 'The other system did not answer in time',
};

function inWords(error: unknown): unknown {
  const code = String((error as NodeJS.ErrnoException | undefined)?.code);
  return Object.hasOwn(WORDS, code)
    ? new Error(`${WORDS[code]}: ${code}.`, { cause: error })
    : error;
}
