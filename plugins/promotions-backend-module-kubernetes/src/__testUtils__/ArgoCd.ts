import { freePorts } from '@promotions/testkit/net';
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Kind, KubeObject } from '../cluster';
import { ControlPlane } from './ControlPlane';
import { IsolatedNetwork } from './IsolatedNetwork';
import { Program } from './Program';
import { SimulatedWorkloads } from './SimulatedWorkloads';
import { until } from './until';

export const ARGOCD_NAMESPACE = 'argocd';
export const IN_CLUSTER = 'https://kubernetes.default.svc';

const HOST = '127.0.0.1';

const argoKind = (kind: string): Kind => ({
  apiVersion: 'argoproj.io/v1alpha1',
  plural: `${kind.toLowerCase()}s`,
});

/** The fields that tests read. Independent of the module's own type, which is under test. */
export interface ArgoApplication extends KubeObject {
  operation?: object;
  status?: {
    sync?: { status: string; revision?: string; revisions?: string[] };
    health?: { status: string };
    conditions?: { type: string; message: string }[];
    summary?: { images?: string[] };
    operationState?: {
      phase: string;
      message?: string;
      operation: {
        initiatedBy?: { automated?: boolean; username?: string };
        sync?: { dryRun?: boolean };
      };
    };
  };
}

/**
 * A real Argo CD on a real control plane: application controller, repo server,
 * commit server and Redis. Pods are simulated; see `workloads`.
 */
export class ArgoCd {
  readonly workloads: SimulatedWorkloads;
  readonly #programs: Program[] = [];

  private constructor(
    readonly plane: ControlPlane,
    private readonly network: IsolatedNetwork,
    private readonly folder: string,
  ) {
    this.workloads = new SimulatedWorkloads(plane);
  }

  static async start(): Promise<ArgoCd> {
    const folder = mkdtempSync(join(tmpdir(), 'argocd-'));
    let argoCd: ArgoCd | undefined;
    try {
      const network = new IsolatedNetwork(folder);
      const plane = await ControlPlane.start({
        controllers: ['deployment', 'replicaset', 'job', 'garbagecollector'],
      });
      argoCd = new ArgoCd(plane, network, folder);
      await argoCd.#install();
      await argoCd.#startPrograms();
      return argoCd;
    } catch (error) {
      await argoCd?.stop();
      rmSync(folder, { recursive: true, force: true });
      throw error;
    }
  }

  async stop(): Promise<void> {
    await this.workloads.stop();
    await Promise.all(this.#programs.map(program => program.stop()));
    this.network.stop();
    await this.plane.stop();
    rmSync(this.folder, { recursive: true, force: true, maxRetries: 5 });
  }

  /** Creates a project that allows every source and destination. */
  async createProject(name: string, spec: object = {}): Promise<void> {
    await this.#create(
      'AppProject',
      { name },
      {
        sourceRepos: ['*'],
        destinations: [{ server: '*', namespace: '*' }],
        ...spec,
      },
    );
  }

  /** Creates an Application. The project defaults to `default`, and the destination to a namespace of the same name. */
  async createApplication(
    metadata: KubeObject['metadata'],
    spec: object,
  ): Promise<void> {
    await this.#create('Application', metadata, {
      project: 'default',
      destination: { server: IN_CLUSTER, namespace: metadata.name },
      ...spec,
    });
  }

  async patchApplication(name: string, patch: object): Promise<void> {
    await this.#cluster.patch(argoKind('Application'), name, patch);
  }

  async patchProject(name: string, patch: object): Promise<void> {
    await this.#cluster.patch(argoKind('AppProject'), name, patch);
  }

  /** Makes Argo CD check the repository, as a webhook does. */
  refresh(name: string): Promise<void> {
    return this.patchApplication(name, {
      metadata: { annotations: { 'argocd.argoproj.io/refresh': 'normal' } },
    });
  }

  /** @throws Error if the Application does not exist or a program has exited */
  async application(name: string): Promise<ArgoApplication> {
    this.#programs.forEach(program => program.assertRunning());
    const application = await this.#cluster.get<ArgoApplication>(
      argoKind('Application'),
      name,
    );
    if (!application) {
      throw new Error(`The Application ${name} does not exist.`);
    }
    return application;
  }

  get #cluster() {
    return this.plane.admin(ARGOCD_NAMESPACE);
  }

  #create(kind: string, metadata: KubeObject['metadata'], spec: object) {
    const { apiVersion } = argoKind(kind);
    return this.#cluster.create(argoKind(kind), {
      apiVersion,
      kind,
      metadata,
      spec,
    });
  }

  async #install() {
    await this.plane.namespace(ARGOCD_NAMESPACE);
    for (const kind of ['Application', 'AppProject']) {
      await this.plane.defineKind(kind, argoKind(kind));
    }
    const labels = { 'app.kubernetes.io/part-of': 'argocd' };
    await this.#cluster.create(
      { apiVersion: 'v1', plural: 'configmaps' },
      { metadata: { name: 'argocd-cm', labels } },
    );
    await this.#cluster.create(
      { apiVersion: 'v1', plural: 'secrets' },
      {
        metadata: { name: 'argocd-secret', labels },
        stringData: { 'server.secretkey': 'test' },
      },
    );
    await this.createProject('default');
  }

  async #startPrograms() {
    const [redis, repo, repoMetrics, commit, commitMetrics] = await freePorts(
      5,
    );
    const listening = (port: number, metricsPort: number) => ({
      address: HOST,
      port,
      'metrics-address': HOST,
      'metrics-port': metricsPort,
    });
    this.#programs.push(
      new Program('redis-server', {}, [
        ...['--bind', HOST, '--port', String(redis), '--save', ''],
      ]),
      new Program(
        ...this.#component('repo-server', {
          ...listening(repo, repoMetrics),
          redis: `${HOST}:${redis}`,
          'disable-tls': true,
        }),
      ),
      new Program(
        ...this.#component('commit-server', listening(commit, commitMetrics)),
      ),
    );
    // The controller would report a server that is still starting as an error of an Application.
    for (const port of [repoMetrics, commitMetrics]) {
      await until(() => {
        this.#programs.forEach(program => program.assertRunning());
        return fetch(`http://${HOST}:${port}/healthz`, { method: 'HEAD' }).then(
          response => response.ok,
          () => false,
        );
      });
    }
    this.#programs.push(
      await this.network.run(
        [this.plane.apiPort, redis, repo, commit],
        ...this.#component('application-controller', {
          namespace: ARGOCD_NAMESPACE,
          redis: `${HOST}:${redis}`,
          'repo-server': `${HOST}:${repo}`,
          'repo-server-plaintext': true,
          'commit-server': `${HOST}:${commit}`,
          'hydrator-enabled': true,
        }),
      ),
    );
  }

  /** Returns the arguments of `Program` for a component. One binary contains them all. */
  #component(
    name: string,
    flags: ConstructorParameters<typeof Program>[1],
  ): ConstructorParameters<typeof Program> {
    const home = join(this.folder, name);
    mkdirSync(home);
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
