import { freePorts } from '@promotions/testkit/net';
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ControlPlane } from './ControlPlane';
import { IsolatedNetwork } from './IsolatedNetwork';
import { Program } from './Program';
import { until } from './until';

type ProgramArguments = ConstructorParameters<typeof Program>;

const HOST = '127.0.0.1';

/** Runs the processes of an Argo CD installation. */
export class ArgoCdPrograms {
  readonly #folder = mkdtempSync(join(tmpdir(), 'argocd-'));
  readonly #network = new IsolatedNetwork(this.#folder);
  readonly #programs: Program[] = [];
  /** The last server of each name. */
  readonly #servers = new Map<
    string,
    { program: Program; args: ProgramArguments }
  >();
  #ports!: { redis: number; repoServer: number };

  constructor(
    private readonly plane: ControlPlane,
    private readonly namespace: string,
  ) {}

  /** Starts Redis, the repo server, the commit server and the application controller. */
  async start(options: { persistHealth: boolean }): Promise<void> {
    const [redis] = await freePorts(1);
    this.#programs.push(
      new Program('redis-server', {}, [
        '--bind',
        HOST,
        '--port',
        String(redis),
        '--save',
        '',
      ]),
    );
    const repoServer = await this.#startServer('repo-server', {
      redis: `${HOST}:${redis}`,
      'disable-tls': true,
    });
    const commitServer = await this.#startServer('commit-server');
    this.#ports = { redis, repoServer };
    await this.#startController(
      'application-controller',
      [redis, commitServer],
      {
        ...this.#clientFlags,
        'commit-server': `${HOST}:${commitServer}`,
        'hydrator-enabled': true,
        'persist-resource-health': options.persistHealth,
      },
    );
  }

  /** Starts the API server without authentication, and returns its URL. */
  async startApi(): Promise<string> {
    const port = await this.#startServer('server', {
      ...this.#clientFlags,
      insecure: true,
      'disable-auth': true,
    });
    return `http://${HOST}:${port}`;
  }

  /** Starts the API server with TLS, authentication and a path prefix, and returns its URL. */
  async startSecureApi(): Promise<string> {
    const rootpath = '/argo';
    const port = await this.#startServer('server', {
      ...this.#clientFlags,
      rootpath,
    });
    return `https://${HOST}:${port}${rootpath}`;
  }

  /** @param port - the loopback port that notifications go to */
  startNotifications(port: number): Promise<void> {
    return this.#startController('notifications', [port], {
      namespace: this.namespace,
      'argocd-repo-server': `${HOST}:${this.#ports.repoServer}`,
      'argocd-repo-server-plaintext': true,
    });
  }

  startApplicationSets(): Promise<void> {
    return this.#startController('applicationset-controller', [], {
      namespace: this.namespace,
      'argocd-repo-server': `${HOST}:${this.#ports.repoServer}`,
      'repo-server-plaintext': true,
    });
  }

  /** It binds its own ports to all interfaces too. */
  async startRollouts(controller: string, ports: number[]): Promise<void> {
    const { apiPort, kubeconfig } = this.plane;
    const flags = { kubeconfig, 'leader-elect': false, loglevel: 'warn' };
    this.#programs.push(
      await this.#network.run([apiPort, ...ports], controller, flags),
    );
  }

  /** Stops a server, and starts it again on its port after `during`. */
  async without(
    name: 'repo-server' | 'server',
    during: () => Promise<void>,
  ): Promise<void> {
    const server = this.#servers.get(name)!;
    const { program, args } = server;
    this.#programs.splice(this.#programs.indexOf(program), 1);
    await program.stop();
    try {
      await during();
    } finally {
      server.program = new Program(...args);
      this.#programs.push(server.program);
    }
  }

  assertRunning(): void {
    this.#programs.forEach(program => program.assertRunning());
  }

  async stop(): Promise<void> {
    await Promise.all(this.#programs.map(program => program.stop()));
    this.#network.stop();
    rmSync(this.#folder, { recursive: true, force: true, maxRetries: 5 });
  }

  get #clientFlags() {
    return {
      namespace: this.namespace,
      redis: `${HOST}:${this.#ports.redis}`,
      'repo-server': `${HOST}:${this.#ports.repoServer}`,
      'repo-server-plaintext': true,
    };
  }

  /** Starts a component that can bind to loopback, and returns its port once it is up. */
  async #startServer(name: string, flags: ProgramArguments[1] = {}) {
    const [port, metricsPort] = await freePorts(2);
    const component = this.#component(name, {
      ...flags,
      address: HOST,
      port,
      'metrics-address': HOST,
      'metrics-port': metricsPort,
    });
    const program = new Program(...component);
    this.#programs.push(program);
    this.#servers.set(name, { program, args: component });
    await until(() => {
      this.assertRunning();
      return fetch(`http://${HOST}:${metricsPort}/metrics`, {
        method: 'HEAD',
      }).catch(() => undefined);
    });
    return port;
  }

  /** @param ports - what it can reach besides Kubernetes and the repo server */
  async #startController(
    name: string,
    ports: number[],
    flags: ProgramArguments[1],
  ) {
    this.#programs.push(
      await this.#network.run(
        [this.plane.apiPort, this.#ports.repoServer, ...ports],
        ...this.#component(name, flags),
      ),
    );
  }

  /** One binary contains all components. */
  #component(name: string, flags: ProgramArguments[1]): ProgramArguments {
    const home = join(this.#folder, name);
    mkdirSync(home, { recursive: true });
    const env = {
      HOME: home,
      TMPDIR: home,
      KUBECONFIG: this.plane.kubeconfig,
      ARGOCD_BINARY_NAME: `argocd-${name}`,
      ARGOCD_FAKE_IN_CLUSTER: 'true',
      ARGOCD_GPG_ENABLED: 'false',
      ARGOCD_TLS_DATA_PATH: home,
      ARGOCD_SSH_DATA_PATH: home,
      ARGOCD_PLUGINSOCKFILEPATH: home,
      ARGOCD_ASK_PASS_SOCK: join(home, 'askpass'),
    };
    return ['argocd', { ...flags, loglevel: 'warn' }, [], env];
  }
}
