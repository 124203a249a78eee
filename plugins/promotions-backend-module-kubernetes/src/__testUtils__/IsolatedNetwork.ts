import { spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { connect, createServer, Server } from 'node:net';
import { join } from 'node:path';
import { pipeline } from 'node:stream';
import { Program } from './Program';

// In its own PID namespace, a program ends when `unshare` is killed.
const UNSHARE = ['--map-root-user', '--net', '--pid', '--kill-child'];

/**
 * Runs programs in network namespaces that have only a loopback interface.
 * Argo CD's controllers bind their metrics port to all interfaces, have no
 * flag for the address, and exit if they cannot bind it.
 */
export class IsolatedNetwork {
  readonly #relays = new Map<number, Server>();

  /** @param folder - for the Unix sockets that lead out of the namespaces */
  constructor(private readonly folder: string) {}

  /** @param ports - loopback ports of the host that the program can reach */
  async run(
    ports: number[],
    ...[command, flags, args = [], env]: ConstructorParameters<typeof Program>
  ): Promise<Program> {
    assertNamespacesAllowed();
    await Promise.all(ports.map(port => this.#relay(port)));
    const entry = [process.execPath, join(__dirname, 'relayPorts.mjs')];
    return new Program(
      'unshare',
      flags,
      [...UNSHARE, ...entry, this.folder, ports.join(), command, ...args],
      env,
    );
  }

  /** Call it after the programs have stopped. */
  stop(): void {
    this.#relays.forEach(relay => relay.close());
  }

  async #relay(port: number) {
    if (this.#relays.has(port)) {
      return;
    }
    const relay = createServer(inside => {
      const outside = connect({ port, host: '127.0.0.1', noDelay: true });
      // An error closes both sockets, and the program reconnects.
      pipeline(inside, outside, inside, () => {});
    });
    this.#relays.set(port, relay);
    await once(relay.listen(join(this.folder, `${port}.sock`)), 'listening');
  }
}

function assertNamespacesAllowed() {
  const { status, stderr, error } = spawnSync(
    'unshare',
    [...UNSHARE, 'ip', 'link', 'set', 'lo', 'up'],
    { encoding: 'utf8' },
  );
  if (status !== 0) {
    const cause = error?.message ?? stderr.trim();
    throw new Error(
      `Cannot create a network namespace: ${cause}. See "Argo CD" in docs/contributing/testing.md.`,
    );
  }
}
