import { freePorts } from '@promotions/testkit/net';
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Program } from '../../../plugins/promotions-backend-module-kubernetes/src/__testUtils__/Program';
import { Controller } from './installation';

/** The `--feature-gates` of kustomize-controller and helm-controller. */
export const FEATURE_GATES = process.env.PROMOTIONS_FLUX_GATES ?? '';

/** A health check occupies a worker, which must not delay other tests. */
const WORKERS = 40;

/** The processes of Flux's controllers. They listen only on loopback. */
export class FluxPrograms {
  readonly #home = mkdtempSync(join(tmpdir(), 'flux-'));
  readonly #programs: Program[] = [];

  constructor(
    private readonly folder: string,
    private readonly kubeconfig: string,
  ) {}

  async start(): Promise<void> {
    const [events, receiver, storage] = (await freePorts(3)).map(
      port => `127.0.0.1:${port}`,
    );
    const artifacts = join(this.#home, 'artifacts');
    mkdirSync(artifacts);
    this.#run('notification', {
      'events-addr': events,
      receiverAddr: receiver,
    });
    this.#run('source', {
      'storage-path': artifacts,
      'storage-addr': storage,
      'storage-adv-addr': storage,
    });
    const flags = {
      'events-addr': `http://${events}/`,
      'requeue-dependency': '5s',
      ...(FEATURE_GATES && { 'feature-gates': FEATURE_GATES }),
    };
    this.#run('kustomize', { ...flags, 'no-remote-bases': true });
    this.#run('helm', flags);
  }

  assertRunning(): void {
    this.#programs.forEach(program => program.assertRunning());
  }

  async stop(): Promise<void> {
    await Promise.all(this.#programs.map(program => program.stop()));
    rmSync(this.#home, { recursive: true, force: true, maxRetries: 5 });
  }

  #run(name: Controller, flags: Record<string, string | boolean>) {
    this.#programs.push(
      new Program(
        join(this.folder, `${name}-controller`),
        // The address 0 disables a server.
        { 'metrics-addr': 0, 'health-addr': 0, concurrent: WORKERS, ...flags },
        [],
        {
          KUBECONFIG: this.kubeconfig,
          HOME: this.#home,
          TMPDIR: this.#home,
          GOGC: '400',
        },
      ),
    );
  }
}
