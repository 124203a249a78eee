import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { get } from 'node:https';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { Program } from './Program';

const START_TIMEOUT_MS = 150_000;

/** Real etcd and `kube-apiserver`. The benchmarks use it too, so it must not need Jest. */
export class ApiServer {
  readonly #folder = mkdtempSync(join(tmpdir(), 'control-plane-'));
  readonly #programs: Program[] = [];
  #server?: Program;

  /** @param tokens - the user `limited` has no permissions */
  constructor(
    readonly ports: Record<'api' | 'etcd' | 'peer', number>,
    private readonly tokens: Record<'admin' | 'limited', string>,
  ) {
    execFileSync(
      'openssl',
      'req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -keyout key -out cert -subj /CN=test -addext subjectAltName=IP:127.0.0.1'.split(
        ' ',
      ),
      { cwd: this.#folder, stdio: 'pipe' },
    );
    writeFileSync(
      this.file('tokens'),
      `${tokens.admin},admin,1,system:masters\n${tokens.limited},limited,2\n`,
    );
  }

  get url(): string {
    return `https://127.0.0.1:${this.ports.api}`;
  }

  /** Returns a path in the server's temporary folder, which has `key` and `cert`. */
  file(name: string): string {
    return join(this.#folder, name);
  }

  async start(): Promise<void> {
    const [clients, peers] = [this.ports.etcd, this.ports.peer].map(
      port => `http://127.0.0.1:${port}`,
    );
    this.run('etcd', {
      'data-dir': this.file('etcd'),
      'listen-client-urls': clients,
      'advertise-client-urls': clients,
      'listen-peer-urls': peers,
      'initial-advertise-peer-urls': peers,
      'initial-cluster': `default=${peers}`,
      'unsafe-no-fsync': true,
    });
    await this.up();
  }

  /** Kills the API server, but not etcd. */
  async down(): Promise<void> {
    await this.#server?.stop();
  }

  async up(): Promise<void> {
    this.#server = this.run('kube-apiserver', {
      'etcd-servers': `http://127.0.0.1:${this.ports.etcd}`,
      'bind-address': '127.0.0.1',
      'advertise-address': '127.0.0.1',
      'endpoint-reconciler-type': 'none',
      'secure-port': this.ports.api,
      'tls-cert-file': this.file('cert'),
      'tls-private-key-file': this.file('key'),
      'token-auth-file': this.file('tokens'),
      'authorization-mode': 'RBAC',
      'service-account-issuer': this.url,
      'service-account-key-file': this.file('cert'),
      'service-account-signing-key-file': this.file('key'),
      'service-cluster-ip-range': '10.0.0.0/24',
      'enable-priority-and-fairness': false,
    });
    const deadline = performance.now() + START_TIMEOUT_MS;
    while (!(await this.isReady())) {
      if (performance.now() > deadline) {
        throw new Error('The API server did not become ready.');
      }
      await sleep(50);
    }
  }

  /** Sends the signals at once, so that an exit handler can call it. */
  async stop(): Promise<void> {
    await Promise.all(this.#programs.map(program => program.stop()));
    rmSync(this.#folder, { recursive: true, force: true, maxRetries: 5 });
  }

  /** Starts a program that stops with the server. */
  run(...call: ConstructorParameters<typeof Program>): Program {
    const program = new Program(...call);
    this.#programs.push(program);
    return program;
  }

  /** @throws Error if one of the programs has exited */
  isReady(): Promise<boolean> {
    this.#programs.forEach(program => program.assertRunning());
    const ca = readFileSync(this.file('cert'));
    const headers = { authorization: `Bearer ${this.tokens.admin}` };
    return new Promise(resolve => {
      get(`${this.url}/readyz`, { ca, headers }, response =>
        resolve(response.resume().statusCode === 200),
      ).on('error', () => resolve(false));
    });
  }
}
