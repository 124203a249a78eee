import {
  Application,
  HYDRATE,
  isRefreshing,
  REFRESH,
} from '../argocd/application';
import { reminder, REMINDER_INTERVAL_MS } from '../argocd/reminder';
import { Kind, KubeObject } from '../cluster';
import { ArgoCdApi, CONFIG_MAPS, SECRETS } from './ArgoCdApi';
import { ArgoCdPrograms } from './ArgoCdPrograms';
import { ControlPlane } from './ControlPlane';
import { SimulatedWorkloads } from './SimulatedWorkloads';
import { until } from './until';

export const ARGOCD_NAMESPACE = 'argocd';
const IN_CLUSTER = 'https://kubernetes.default.svc';

const argoKind = (kind: string): Kind => ({
  apiVersion: 'argoproj.io/v1alpha1',
  plural: `${kind.toLowerCase()}s`,
});

const withDefaults = (namespace: string, spec: object) => ({
  project: 'default',
  destination: { server: IN_CLUSTER, namespace },
  ...spec,
});

/** The fields that tests read. Independent of the module's own type, which is under test. */
export interface ArgoApplication extends KubeObject {
  spec: { sourceHydrator?: object };
  operation?: object;
  status?: {
    sync?: { status: string; revision?: string; revisions?: string[] };
    health?: { status: string };
    conditions?: { type: string; message: string }[];
    summary?: { images?: string[] };
    reconciledAt?: string;
    history?: { revision: string }[];
    sourceHydrator?: { lastSuccessfulOperation?: object };
    operationState?: {
      phase: string;
      finishedAt?: string;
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
  readonly #programs: ArgoCdPrograms;
  #api?: ArgoCdApi;

  private constructor(
    readonly plane: ControlPlane,
    readonly persistsHealth: boolean,
  ) {
    this.#programs = new ArgoCdPrograms(plane, ARGOCD_NAMESPACE);
    this.workloads = new SimulatedWorkloads(plane);
  }

  /** @param persistHealth - the setting `controller.resource.health.persist` */
  static async start({ persistHealth = false } = {}): Promise<ArgoCd> {
    const plane = await ControlPlane.start({
      controllers: [
        'deployment',
        'replicaset',
        'statefulset',
        'job',
        'garbagecollector',
      ],
    });
    const argoCd = new ArgoCd(plane, persistHealth);
    try {
      await argoCd.#install();
      await argoCd.#programs.start({ persistHealth });
    } catch (error) {
      await argoCd.stop();
      throw error;
    }
    return argoCd;
  }

  /** Starts Argo CD's API server without authentication, and returns its URL. */
  startApi(): Promise<string> {
    return this.#programs.startApi();
  }

  async startSecureApi(): Promise<ArgoCdApi> {
    await ArgoCdApi.configure(this.#cluster, this.plane.tls);
    this.#api = new ArgoCdApi(
      await this.#programs.startSecureApi(),
      this.plane,
    );
    await this.#api.createTokens();
    return this.#api;
  }

  /** Starts the notifications controller, which can reach only `port` on loopback. */
  async startNotifications(options: {
    port: number;
    configMap: object;
    secrets: Record<string, string>;
  }): Promise<void> {
    await this.#cluster.create(CONFIG_MAPS, options.configMap);
    await this.#cluster.create(SECRETS, {
      metadata: { name: 'argocd-notifications-secret' },
      stringData: options.secrets,
    });
    await this.#programs.startNotifications(options.port);
  }

  /** Starts Argo Rollouts' controller, whose analyses can reach only `ports` on loopback. */
  startRollouts(controller: string, ...ports: number[]): Promise<void> {
    return this.#programs.startRollouts(controller, ports);
  }

  async stop(): Promise<void> {
    this.#api?.stop();
    await this.workloads.stop();
    await this.#programs.stop();
    await this.plane.stop();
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

  async patchProject(name: string, spec: object): Promise<void> {
    await this.#cluster.patch(argoKind('AppProject'), name, { spec });
  }

  /** Creates an Application. The project defaults to `default`, and the destination to a namespace of the same name. */
  async createApplication(
    metadata: KubeObject['metadata'],
    spec: object,
  ): Promise<void> {
    await this.#create(
      'Application',
      metadata,
      withDefaults(metadata.name, spec),
    );
  }

  /** Starts the ApplicationSet controller, and creates a set of one Application. Call it only once. */
  async createApplicationSet(
    name: string,
    metadata: KubeObject['metadata'],
    spec: object,
  ): Promise<void> {
    await this.#programs.startApplicationSets();
    await this.#create(
      'ApplicationSet',
      { name },
      {
        generators: [{ list: { elements: [{ only: 'one' }] } }],
        template: { metadata, spec: withDefaults(metadata.name, spec) },
      },
    );
    await until(() =>
      this.#cluster.get(argoKind('Application'), metadata.name),
    );
  }

  async patchApplicationSet(name: string, spec: object): Promise<void> {
    await this.#cluster.patch(argoKind('ApplicationSet'), name, { spec });
  }

  /** Adds settings to `argocd-cm`. */
  async configure(data: Record<string, string>): Promise<void> {
    await this.#cluster.patch(CONFIG_MAPS, 'argocd-cm', { data });
  }

  withoutRepoServer(during: () => Promise<void>): Promise<void> {
    return this.#programs.without('repo-server', during);
  }

  withoutApi(during: () => Promise<void>): Promise<void> {
    return this.#programs.without('server', during);
  }

  async patchApplication(name: string, patch: object): Promise<void> {
    await this.#cluster.patch(argoKind('Application'), name, patch);
  }

  /** Makes Argo CD check the repository, as a webhook does, and waits until it has. */
  async refresh(name: string): Promise<void> {
    // Argo CD drops a request that arrives during a refresh (argoproj/argo-cd#28306).
    const { spec } = await this.#waitForRefresh(name);
    const annotations = {
      [REFRESH]: 'normal',
      ...(spec.sourceHydrator && { [HYDRATE]: 'normal' }),
    };
    await this.patchApplication(name, { metadata: { annotations } });
    await this.#waitForRefresh(name);
  }

  /** Waits until no refresh is pending. Argo CD can overlook one until the Application changes again. */
  #waitForRefresh(name: string): Promise<ArgoApplication> {
    let remindAt = Date.now() + REMINDER_INTERVAL_MS;
    return until(async () => {
      if (Date.now() > remindAt) {
        remindAt += REMINDER_INTERVAL_MS;
        const annotations = reminder();
        await this.patchApplication(name, { metadata: { annotations } });
      }
      const application = await this.application(name);
      const { metadata, spec } = application as Application;
      return !isRefreshing({ metadata, spec }) && application;
    });
  }

  /** @throws Error if the Application does not exist or a program has exited */
  async application(name: string): Promise<ArgoApplication> {
    this.#programs.assertRunning();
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
    for (const kind of ['Application', 'ApplicationSet', 'AppProject']) {
      await this.plane.defineKind(
        kind,
        argoKind(kind),
        kind === 'ApplicationSet' ? { status: {} } : {},
      );
    }
    const labels = { 'app.kubernetes.io/part-of': 'argocd' };
    await this.#cluster.create(CONFIG_MAPS, {
      metadata: { name: 'argocd-cm', labels },
    });
    await this.#cluster.create(SECRETS, {
      metadata: { name: 'argocd-secret', labels },
      stringData: { 'server.secretkey': 'test' },
    });
    await this.createProject('default');
  }
}
