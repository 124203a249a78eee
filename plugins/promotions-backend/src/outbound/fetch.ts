import {
  OutboundRequest,
  OutboundResponse,
  TerminalError,
} from '@promotions/backstage-plugin-promotions-node';
import {
  ConnectionError,
  HostError,
  HttpRequest,
  proxyFor,
  sendRequest,
} from '@promotions/backstage-plugin-promotions-node/internal';
import { isIP } from 'node:net';
import { AddressRules } from './addresses';
import { Connections } from './Connections';
import { checkHeaders, checkMethod } from './headers';
import {
  assertAllowedHost,
  checkedAddresses,
  checkedLookup,
  LookupAll,
  pinnedLookup,
} from './lookup';
import { hostnameOf, parseHttpUrl } from './urls';

const DEFAULT_TIMEOUT_MS = 10_000;
const DEFAULT_MAX_BYTES = 1024 * 1024;
const MAX_REDIRECTS = 5;
const NOT_GRANTED: AddressRules = { allowLoopback: false, publicOnly: true };

/** A request whose host has not been resolved yet. */
type Prepared = Omit<HttpRequest, 'lookup' | 'pool'>;

/**
 * Sends a request to a granted URL, and follows same-origin redirects.
 *
 * @throws TerminalError if the request is not allowed; other errors may be
 * transient
 */
export async function checkedFetch(
  url: URL,
  request: OutboundRequest,
  options: {
    rules: AddressRules;
    lookup: LookupAll;
    beforeEffect?: () => Promise<void>;
    /** Throws if a redirect must not be followed. */
    check?: (url: URL) => void;
    /**
     * The rules for another origin that a registry redirects to, if it is
     * granted.
     */
    rulesOf?: (url: URL) => AddressRules | undefined;
    /** PEM-encoded CA certificates that replace the default ones. */
    ca?: string;
    /** If omitted, each request opens its own connection. */
    connections?: Connections;
  },
): Promise<OutboundResponse> {
  const prepared = {
    url,
    method: checkMethod(request.method ?? 'GET'),
    headers: checkHeaders(request.headers ?? {}),
    body: request.body,
    upload: request.upload,
    stream: request.stream,
    maxBytes: request.maxBytes ?? DEFAULT_MAX_BYTES,
    encoding: request.encoding,
    ca: options.ca,
  };
  const isPull =
    request.registry !== undefined && ['GET', 'HEAD'].includes(prepared.method);
  if (request.registry && !isPull && !request.registry.push) {
    throw new TerminalError('Writing to a registry requires `registry.push`.');
  }
  return withDeadline(request, async signal => {
    let next: Prepared = { ...prepared, signal };
    for (let hops = 0; hops <= MAX_REDIRECTS; hops++) {
      const isReadOnly = ['GET', 'HEAD'].includes(next.method);
      const route = await routeTo(next.url, {
        ...options,
        rules:
          next.url.origin === url.origin
            ? options.rules
            : (options.rulesOf?.(next.url) ?? NOT_GRANTED),
        connections: isReadOnly ? options.connections : undefined,
      });
      if (!isReadOnly) {
        await options.beforeEffect?.();
      }
      signal.throwIfAborted();
      const response = await sendRequest({ ...next, ...route });
      // A streamed body cannot be sent again.
      const target = !next.upload && redirectOf(next.url, response, isPull);
      if (!target) {
        if (next.url.origin !== url.origin) {
          // A storage host must not decide where the registry's credentials are
          // sent.
          delete response.headers['www-authenticate'];
        }
        return response;
      }
      options.check?.(target);
      next = redirected(next, target, response.status);
    }
    throw new TerminalError(`Too many redirects (maximum ${MAX_REDIRECTS}).`);
  });
}

/** Returns the DNS lookup and the connection pool for a request. */
async function routeTo(
  url: URL,
  options: {
    rules: AddressRules;
    lookup: LookupAll;
    connections?: Connections;
  },
): Promise<Pick<HttpRequest, 'lookup' | 'pool'>> {
  const { rules, lookup, connections } = options;
  const pool = connections?.for(url, rules);
  if (proxyFor(url)) {
    assertAllowedHost(url, rules);
    return { pool };
  }
  if (pool && !isIP(hostnameOf(url))) {
    return { lookup: checkedLookup(url, rules, lookup), pool };
  }
  const addresses = await checkedAddresses(url, rules, lookup);
  return { lookup: pinnedLookup(addresses), pool };
}

/**
 * Follows same-origin redirects only, because another origin needs its own
 * grant. Registries are exempt: they store content on public hosts that cannot
 * be listed in advance.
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
      `Redirect to ${
        target ? 'another origin' : 'an invalid URL'
      } was not followed. Use the final URL, if it is granted.`,
      // Only logged.
      { cause: target && new Error(`Redirected to ${target.origin}.`) },
    );
  }
  return target;
}

/** Like browsers, repeats the method and body only for 307 and 308. */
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

/** Applies one timeout to the whole request, including a slow response body. */
async function withDeadline<T>(
  { signal, timeoutMs = DEFAULT_TIMEOUT_MS }: OutboundRequest,
  call: (signal: AbortSignal) => Promise<T>,
): Promise<T> {
  signal?.throwIfAborted();
  const controller = new AbortController();
  const stop = () => controller.abort(signal?.reason);
  signal?.addEventListener('abort', stop, { once: true });
  let timedOut = false;
  const timer = setTimeout(() => {
    timedOut = true;
    controller.abort();
  }, timeoutMs);
  try {
    return await call(controller.signal);
  } catch (error) {
    signal?.throwIfAborted();
    if (timedOut) {
      const isProxy = error instanceof ConnectionError;
      const detail = isProxy ? ' The proxy did not open the connection.' : '';
      throw new HostError(
        `Request timed out after ${timeoutMs / 1000} s.${detail}`,
        isProxy ? 'proxyFailed' : 'noResponse',
        { cause: error },
      );
    }
    throw toReadableError(error);
  } finally {
    // Clear it early: there may be thousands of timers.
    clearTimeout(timer);
    signal?.removeEventListener('abort', stop);
  }
}

/** Replaces messages that contain the address, which not every user may see. */
const NETWORK_ERRORS: Readonly<Record<string, string>> = {
  ECONNREFUSED: 'Connection refused',
  ECONNRESET: 'Connection closed by the server',
  EHOSTUNREACH: 'Host unreachable',
  ENETUNREACH: 'Network unreachable',
  EPIPE: 'Connection closed by the server',
  ETIMEDOUT: 'Connection timed out',
};

function toReadableError(error: unknown): unknown {
  const code = String((error as NodeJS.ErrnoException | undefined)?.code);
  return Object.hasOwn(NETWORK_ERRORS, code)
    ? new Error(`${NETWORK_ERRORS[code]}: ${code}.`, { cause: error })
    : error;
}
