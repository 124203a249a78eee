import http from 'node:http';
import https from 'node:https';
import net from 'node:net';
import { Duplex } from 'node:stream';
import tls from 'node:tls';
import { promisify } from 'node:util';
import type { buildConnector } from 'undici';
import { secureContext } from './certificates';
import { proxyError } from './errors';
import { plainHost } from './noProxy';
import { proxyCredentials } from './proxy';

/** Request options that the agents below need to open a connection. */
export interface ProxiedOptions extends https.RequestOptions {
  via?: { proxy: URL; signal: AbortSignal };
}

type Connected = (error: Error | null, socket?: Duplex) => void;

// undici connects to the proxy and opens tunnels. Requests stay on `node:http`,
// because `sendUpload` frees its buffers to copy images in constant memory.

/** Connects to the proxy, which forwards plain HTTP requests. */
export class ForwardingAgent extends http.Agent {
  createConnection({ via }: Required<ProxiedOptions>, done: Connected) {
    viaProxy(via, connect => promisify(connect)() as Promise<Duplex>).then(
      socket => done(null, socket),
      done,
    );
    return undefined;
  }
}

/** Connects to the host through a `CONNECT` tunnel, with end-to-end TLS. */
export class TunnelingAgent extends https.Agent {
  createConnection(
    options: Required<ProxiedOptions> & tls.ConnectionOptions,
    done: Connected,
  ) {
    const { host, port, via } = options;
    const target = `${net.isIPv6(host ?? '') ? `[${host}]` : host}:${port}`;
    tunnel(target, via)
      .then(socket => tls.connect({ ...options, socket }))
      .then(socket => done(null, socket), done);
    return undefined;
  }
}

export function proxyHeaders(proxy: URL): Record<string, string> {
  const credentials = proxyCredentials(proxy);
  if (!credentials) {
    return {};
  }
  const pair = Buffer.from(`${credentials.username}:${credentials.password}`);
  return { 'proxy-authorization': `Basic ${pair.toString('base64')}` };
}

type Via = Required<ProxiedOptions>['via'];
type Connect = (callback: buildConnector.Callback) => void;

async function tunnel(target: string, via: Via): Promise<Duplex> {
  const headers = { host: target, ...proxyHeaders(via.proxy) };
  const { statusCode, socket } = await viaProxy(via, (connect, { Client }) => {
    // Without a custom `connect`, the client would check the proxy's
    // certificate against the `host` header, which names the target.
    const client = new Client(via.proxy.origin, {
      connect: (_, done) => connect(done),
    });
    return client
      .connect({ path: target, headers })
      .finally(() => client.destroy());
  });
  if (statusCode < 200 || statusCode > 299) {
    socket.destroy();
    throw proxyError(statusCode);
  }
  return socket;
}

/**
 * Opens a connection through the proxy. The request's signal can abort the
 * attempt to connect, but does not close the connection once it is open.
 */
async function viaProxy<T>(
  { proxy, signal }: Via,
  open: (connect: Connect, undici: typeof import('undici')) => Promise<T>,
): Promise<T> {
  const { protocol, host, port } = proxy;
  const address = { protocol, host, port, hostname: plainHost(proxy.hostname) };
  const opening = new AbortController();
  const abort = () => opening.abort();
  signal.addEventListener('abort', abort);
  try {
    // Loaded on first use, because it also sets the dispatcher of `fetch`.
    const undici = await import('undici');
    signal.throwIfAborted();
    const connector = undici.buildConnector({
      secureContext: secureContext(),
      signal: opening.signal,
      timeout: 0,
    });
    return await open(done => connector(address, done), undici);
  } catch (error) {
    throw proxyError(undefined, error);
  } finally {
    signal.removeEventListener('abort', abort);
  }
}
