import { once } from 'node:events';
import { AddressInfo, connect, createServer, Server, Socket } from 'node:net';

/**
 * - `open`: forwards all traffic
 * - `closed`: drops existing connections and refuses new ones
 * - `silent`: keeps connections open but forwards nothing
 */
export type ProxyState = 'open' | 'closed' | 'silent';

/**
 * A TCP proxy between a replica and its database that simulates network faults.
 */
export class Proxy {
  readonly #server: Server;
  readonly #pairs = new Set<[Socket, Socket]>();
  #state: ProxyState = 'open';

  private constructor(private readonly target: { host: string; port: number }) {
    this.#server = createServer(socket => this.#accept(socket));
  }

  static async start(target: { host: string; port: number }): Promise<Proxy> {
    const proxy = new Proxy(target);
    proxy.#server.listen(0, '127.0.0.1');
    await once(proxy.#server, 'listening');
    return proxy;
  }

  get port(): number {
    return (this.#server.address() as AddressInfo).port;
  }

  set state(state: ProxyState) {
    this.#state = state;
    for (const pair of this.#pairs) {
      if (state === 'closed') {
        pair.forEach(socket => socket.destroy());
      } else if (state === 'silent') {
        pair.forEach(socket => socket.pause());
      } else {
        pair.forEach(socket => socket.resume());
      }
    }
  }

  async stop(): Promise<void> {
    this.state = 'closed';
    this.#server.close();
  }

  #accept(client: Socket) {
    if (this.#state === 'closed') {
      client.destroy();
      return;
    }
    const upstream = connect(this.target.port, this.target.host);
    const pair: [Socket, Socket] = [client, upstream];
    this.#pairs.add(pair);
    client.setNoDelay();
    upstream.setNoDelay();
    for (const [from, to] of [
      [client, upstream],
      [upstream, client],
    ]) {
      from.on('data', chunk => to.write(chunk));
      from.on('end', () => to.end());
      from.on('error', () => to.destroy());
      from.on('close', () => {
        this.#pairs.delete(pair);
        to.destroy();
      });
    }
    if (this.#state === 'silent') {
      pair.forEach(socket => socket.pause());
    }
  }
}
