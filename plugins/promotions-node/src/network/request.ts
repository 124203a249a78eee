import { describeMissingTls } from '@promotions/backstage-plugin-promotions-common/internal';
import http, { IncomingMessage } from 'node:http';
import https from 'node:https';
import { LookupFunction } from 'node:net';
import { urlToHttpOptions } from 'node:url';
import { TerminalError } from '../errors';
import { OutboundRequest, OutboundResponse } from '../outbound';
import { describeUntrustedCertificate, secureContext } from './certificates';
import { ConnectionError, proxyError } from './errors';
import { hostFailureOf } from './hostFailure';
import { proxyFor } from './proxy';
import {
  ForwardingAgent,
  ProxiedOptions,
  proxyHeaders,
  TunnelingAgent,
} from './proxyAgents';
import { downloadStream, sendUpload } from './streams';

export interface HttpRequest extends Pick<
  OutboundRequest,
  'upload' | 'stream'
> {
  url: URL;
  method: string;
  headers: Record<string, string>;
  body?: string;
  signal: AbortSignal;
  maxBytes: number;
  /** Encoding of the response's `body`. Defaults to `utf8`. */
  encoding?: 'utf8' | 'base64';
  /** PEM-encoded CA certificates that replace the default ones. */
  ca?: string;
  /** The name that the certificate must have. Defaults to the URL's host. */
  serverName?: string;
  /** Resolves the host of a direct connection. */
  lookup?: LookupFunction;
  /**
   * Returns a keep-alive agent of the given class. Without it, the request
   * opens its own connection.
   */
  pool?: (Agent: typeof http.Agent) => http.Agent;
}

const UNKNOWN_CA =
  /^(UNABLE_TO_(GET_ISSUER_CERT|VERIFY_LEAF_SIGNATURE)|SELF_SIGNED_CERT_IN_CHAIN|DEPTH_ZERO_SELF_SIGNED_CERT)/;

/**
 * Sends one request with the backend's proxy and CAs. Does not follow redirects
 * or check grants: use `Outbound` for any URL that comes from a pipeline.
 */
export function sendRequest(request: HttpRequest): Promise<OutboundResponse> {
  const { url, body, upload, signal } = request;
  return new Promise((resolve, reject) => {
    signal.throwIfAborted();
    const proxy = proxyFor(url);
    const outgoing = open(request, proxy);
    const fail = (error: unknown) => {
      outgoing.destroy();
      reject(error);
    };
    outgoing.on('response', incoming => {
      if (proxy && incoming.statusCode === 407) {
        fail(proxyError(407));
      } else {
        read(incoming, request).then(resolve, fail);
      }
    });
    outgoing.on('error', error => {
      // The server closed a reused connection, so retry on a new one.
      if (outgoing.reusedSocket && isClosed(error) && !signal.aborted) {
        sendRequest({ ...request, pool: undefined }).then(resolve, reject);
      } else {
        const message = describeTlsFailure(error, request);
        const failure = hostFailureOf(error);
        reject(
          message
            ? new ConnectionError(message, failure, { cause: error })
            : error,
        );
      }
    });
    // Cheaper than the client's `signal` option, which adds many listeners.
    signal.addEventListener('abort', () => outgoing.destroy(signal.reason), {
      once: true,
    });
    if (upload) {
      sendUpload(outgoing, upload).catch(fail);
    } else {
      outgoing.end(body);
    }
  });
}

function open(request: HttpRequest, proxy?: URL): http.ClientRequest {
  const { url, method, headers, ca, serverName, lookup, signal } = request;
  const { pool = Agent => new Agent() } = request;
  const isSecure = url.protocol === 'https:';
  const options = {
    method,
    headers,
    ...(isSecure && (ca ? { ca } : { secureContext: secureContext() })),
    ...(serverName && { servername: serverName }),
  };
  if (!proxy) {
    const client = isSecure ? https : http;
    return client.request(url, {
      ...options,
      lookup,
      agent: pool(client.Agent),
    });
  }
  const proxied: ProxiedOptions = {
    ...urlToHttpOptions(url),
    ...options,
    via: { proxy, signal },
    agent: pool(isSecure ? TunnelingAgent : ForwardingAgent),
    ...(!isSecure && {
      path: `${url.origin}${url.pathname}${url.search}`,
      headers: { ...headers, ...proxyHeaders(proxy) },
    }),
  };
  // Not `http.request`, in which `global-agent` would apply the proxy again.
  return new http.ClientRequest(proxied);
}

/** Whether a request has failed because no trusted CA has signed a certificate. */
export function isUnknownCa(error: unknown): boolean {
  const source = error instanceof ConnectionError ? error.cause : error;
  return UNKNOWN_CA.test((source as NodeJS.ErrnoException)?.code ?? '');
}

function describeTlsFailure(error: Error, { ca }: HttpRequest) {
  return !ca && isUnknownCa(error)
    ? describeUntrustedCertificate()
    : describeMissingTls(error.message);
}

function isClosed({ code }: NodeJS.ErrnoException): boolean {
  return code === 'ECONNRESET' || code === 'EPIPE';
}

async function read(
  incoming: IncomingMessage,
  { maxBytes, encoding = 'utf8', stream }: HttpRequest,
): Promise<OutboundResponse> {
  const head = {
    status: incoming.statusCode ?? 0,
    headers: Object.fromEntries(
      Object.entries(incoming.headers).map(([name, value]) => [
        name,
        Array.isArray(value) ? value.join(', ') : (value ?? ''),
      ]),
    ),
  };
  if (stream && head.status === 200) {
    return { ...head, body: '', stream: downloadStream(incoming) };
  }
  const body = await bodyOf(incoming, maxBytes);
  return { ...head, body: body.toString(encoding) };
}

/** Uses events, because async iteration is slow for short responses. */
function bodyOf(incoming: IncomingMessage, maxBytes: number): Promise<Buffer> {
  return new Promise((resolve, reject) => {
    const chunks: Buffer[] = [];
    let length = 0;
    incoming.on('data', chunk => {
      length += chunk.length;
      chunks.push(chunk);
      if (length > maxBytes) {
        reject(
          new TerminalError(
            `The response exceeds the limit of ${maxBytes} bytes.`,
          ),
        );
      }
    });
    incoming.on('end', () => resolve(Buffer.concat(chunks)));
    // Also emitted if the connection closes mid-response.
    incoming.on('error', reject);
  });
}
