import {
  createServer,
  IncomingMessage,
  RequestListener,
  Server,
  ServerResponse,
} from 'node:http';
import { AddressInfo } from 'node:net';

/** A running server. */
export interface RunningServer {
  port: number;
  close(): Promise<void>;
}

/**
 * Listens on the port, or on a free port for 0. On loopback, it listens on both
 * IPv4 and IPv6, so that `localhost` works either way.
 *
 * @throws Error that names the port if it is in use
 */
export async function listen(
  handler: RequestListener,
  options: { port: number; host: string },
): Promise<RunningServer> {
  const first = await open(handler, options.port, options.host);
  const { port } = first.address() as AddressInfo;
  const servers = [first];
  if (options.host === '127.0.0.1') {
    try {
      servers.push(await open(handler, port, '::1'));
    } catch (error) {
      if (!isIpv6Unavailable(error)) {
        first.close();
        throw error;
      }
    }
  }
  return {
    port,
    async close() {
      await Promise.all(servers.map(closeServer));
    },
  };
}

async function open(
  handler: RequestListener,
  port: number,
  host: string,
): Promise<Server> {
  const server = createServer(handler);
  await new Promise<void>((resolve, reject) => {
    server.once('error', reject);
    server.listen({ port, host, ipv6Only: true }, resolve);
  });
  return server;
}

async function closeServer(server: Server): Promise<void> {
  await new Promise<void>(resolve => {
    server.close(() => resolve());
    server.closeAllConnections();
  });
}

function isIpv6Unavailable(error: unknown): boolean {
  const { code } = error as { code?: string };
  return code === 'EADDRNOTAVAIL' || code === 'EAFNOSUPPORT';
}

/** Reads a request body. Throws if it exceeds 64 KiB. */
export async function readBody(req: IncomingMessage): Promise<string> {
  const chunks: Buffer[] = [];
  let size = 0;
  for await (const chunk of req) {
    size += (chunk as Buffer).length;
    if (size > 64 * 1024) {
      throw new Error('The body is larger than 64 KiB.');
    }
    chunks.push(chunk as Buffer);
  }
  return Buffer.concat(chunks).toString('utf8');
}

/** Parses a JSON or form body. */
export async function readFields(
  req: IncomingMessage,
): Promise<Record<string, unknown>> {
  const body = await readBody(req);
  if (isForm(req)) {
    return Object.fromEntries(new URLSearchParams(body));
  }
  const value: unknown = JSON.parse(body || '{}');
  return typeof value === 'object' && value !== null
    ? (value as Record<string, unknown>)
    : {};
}

/** Whether the request is an HTML form submission. */
export function isForm(req: IncomingMessage): boolean {
  return (req.headers['content-type'] ?? '').startsWith(
    'application/x-www-form-urlencoded',
  );
}

export function isCrossOrigin(req: IncomingMessage): boolean {
  const { origin, host } = req.headers;
  return origin !== undefined && origin !== `http://${host}`;
}

export function sendJson(
  res: ServerResponse,
  status: number,
  value: unknown,
): void {
  res.writeHead(status, { 'Content-Type': 'application/json; charset=utf-8' });
  res.end(`${JSON.stringify(value)}\n`);
}

export function sendText(
  res: ServerResponse,
  status: number,
  text: string | Buffer,
  headers: Record<string, string> = {},
): void {
  res.writeHead(status, {
    'Content-Type': 'text/plain; charset=utf-8',
    'X-Content-Type-Options': 'nosniff',
    ...headers,
  });
  res.end(text);
}
