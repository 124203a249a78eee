import {
  OutboundResponse,
  TerminalError,
} from '@promotions/backstage-plugin-promotions-node';
import http, { IncomingMessage } from 'node:http';
import https from 'node:https';
import { LookupFunction } from 'node:net';

/** A request that has passed all checks. */
export interface CheckedRequest {
  url: URL;
  /** Returns only allowed addresses. */
  lookup: LookupFunction;
  /** `false` opens a new connection. */
  agent: http.Agent | false;
  method: string;
  headers: Record<string, string>;
  body?: string;
  signal: AbortSignal;
  maxBytes: number;
  /** PEM-encoded CA certificates that replace the default ones. */
  ca?: string;
}

/** Sends one request, without following redirects. */
export function send(request: CheckedRequest): Promise<OutboundResponse> {
  const { url, lookup, agent, method, headers, body, signal, maxBytes, ca } =
    request;
  const client = url.protocol === 'https:' ? https : http;
  return new Promise((resolve, reject) => {
    const outgoing = client.request(
      url,
      { method, headers, ca, agent, lookup },
      incoming => {
        read(incoming, maxBytes).then(resolve, error => {
          outgoing.destroy();
          reject(error);
        });
      },
    );
    outgoing.on('error', error => {
      // The server closed a reused connection, so retry on a new one.
      if (outgoing.reusedSocket && isClosed(error) && !signal.aborted) {
        send({ ...request, agent: false }).then(resolve, reject);
      } else {
        reject(error);
      }
    });
    // Cheaper than the client's `signal` option, which adds many listeners.
    signal.addEventListener('abort', () => outgoing.destroy(signal.reason), {
      once: true,
    });
    outgoing.end(body);
  });
}

function isClosed({ code }: NodeJS.ErrnoException): boolean {
  return code === 'ECONNRESET' || code === 'EPIPE';
}

async function read(
  incoming: IncomingMessage,
  maxBytes: number,
): Promise<OutboundResponse> {
  const body = await bodyOf(incoming, maxBytes);
  return {
    status: incoming.statusCode ?? 0,
    headers: Object.fromEntries(
      Object.entries(incoming.headers).map(([name, value]) => [
        name,
        Array.isArray(value) ? value.join(', ') : value ?? '',
      ]),
    ),
    body: body.toString('utf8'),
  };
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
