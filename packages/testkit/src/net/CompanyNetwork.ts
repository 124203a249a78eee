import { once } from 'node:events';
import { mkdtemp, rm } from 'node:fs/promises';
import http from 'node:http';
import net, { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Duplex } from 'node:stream';
import tls from 'node:tls';
import { forward } from '../http';
import { NO_NETWORK_SETTINGS } from './setEnvironment';
import { TestCa } from './TestCa';
import { startTinyproxy } from './tinyproxy';

/**
 * A real `tinyproxy` with a password, and a private CA. Only the proxy can reach
 * the exposed hosts, because their names are in no DNS. It passes everything to
 * a router in this process, which refuses all other hosts with 403.
 */
export class CompanyNetwork {
  static readonly PASSWORD = 'proxy-s3cret';

  /** Requests that passed the proxy, such as `CONNECT git.corp.test:443`. */
  readonly requests: string[] = [];
  /** Local ports by `host:port`. */
  readonly #routes = new Map<string, number>();
  readonly #servers: net.Server[] = [];
  readonly #sockets = new Set<Duplex>();
  #proxy?: Awaited<ReturnType<typeof startTinyproxy>>;

  private constructor(
    private readonly folder: string,
    readonly ca: TestCa,
  ) {}

  static async start(): Promise<CompanyNetwork> {
    const folder = await mkdtemp(join(tmpdir(), 'promotions-network-'));
    const network = new CompanyNetwork(folder, await TestCa.create(folder));
    network.#proxy = await startTinyproxy(folder, [
      `BasicAuth backstage ${CompanyNetwork.PASSWORD}`,
      `Upstream http 127.0.0.1:${await network.#listen(network.#router())}`,
    ]);
    return network;
  }

  get proxyPort(): number {
    return this.#proxy?.port ?? 0;
  }

  /** With credentials. */
  get proxyUrl(): string {
    return `http://backstage:${CompanyNetwork.PASSWORD}@127.0.0.1:${this.proxyPort}`;
  }

  /** The settings of a backend in this network, for `setEnvironment`. */
  get environment(): Record<string, string | undefined> {
    return {
      ...NO_NETWORK_SETTINGS,
      NODE_USE_ENV_PROXY: '1',
      HTTP_PROXY: this.proxyUrl,
      HTTPS_PROXY: this.proxyUrl,
      NO_PROXY: 'localhost,127.0.0.1',
      NODE_EXTRA_CA_CERTS: this.ca.file,
    };
  }

  /**
   * Makes a local HTTP server available through the proxy, as `https://<host>`
   * and `http://<host>`.
   *
   * @param host - a name below `.test`
   */
  async expose(host: string, port: number): Promise<void> {
    this.route(`${host}:80`, port);
    this.route(`${host}:443`, await this.serveTls(host, port));
  }

  /** Connects the proxy's requests for `host:port` to a local port. */
  route(target: string, port: number): void {
    this.#routes.set(target, port);
  }

  /** Puts TLS in front of a local port, and returns the new port. */
  async serveTls(host: string, port: number): Promise<number> {
    const { cert, key } = await this.ca.issue(host);
    return this.#listen(
      tls.createServer({ cert, key }, socket => this.#relay(socket, port)),
    );
  }

  async stop(): Promise<void> {
    await this.#proxy?.stop();
    this.#sockets.forEach(socket => socket.destroy());
    await Promise.all(
      this.#servers.map(server => once(server.close(), 'close')),
    );
    await rm(this.folder, { recursive: true, force: true });
  }

  #router(): http.Server {
    const route = (method = '', target = '') => {
      this.requests.push(`${method} ${target}`);
      return this.#routes.get(target);
    };
    return http
      .createServer((req, res) => {
        const url = new URL(req.url ?? '');
        const port = route(req.method, `${url.hostname}:${url.port || 80}`);
        if (port) {
          req.url = url.pathname + url.search;
          forward(req, res, `http://127.0.0.1:${port}`);
        } else {
          res.writeHead(403).end();
        }
      })
      .on('connect', (req, socket) => {
        const port = route(req.method, req.url);
        if (port) {
          socket.write('HTTP/1.1 200 OK\r\n\r\n');
          this.#relay(socket, port);
        } else {
          socket.end('HTTP/1.1 403 Forbidden\r\n\r\n');
        }
      });
  }

  #relay(socket: Duplex, port: number) {
    const upstream = net.connect(port, '127.0.0.1');
    this.#track(upstream);
    upstream.on('error', () => socket.destroy());
    socket.on('error', () => {}).on('close', () => upstream.destroy());
    socket.pipe(upstream).pipe(socket);
  }

  #track(socket: Duplex) {
    this.#sockets.add(socket);
    socket
      .on('error', () => {})
      .on('close', () => this.#sockets.delete(socket));
  }

  async #listen(server: net.Server): Promise<number> {
    this.#servers.push(server);
    server.on('connection', socket => this.#track(socket));
    await once(server.listen(0, '127.0.0.1'), 'listening');
    return (server.address() as AddressInfo).port;
  }
}
