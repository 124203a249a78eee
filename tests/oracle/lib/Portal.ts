import { schedulerServiceFactory } from '@backstage/backend-defaults/scheduler';
import { coreServices } from '@backstage/backend-plugin-api';
import { mockCredentials } from '@backstage/backend-test-utils';
import { Entity } from '@backstage/catalog-model';
import { catalogServiceMock } from '@backstage/plugin-catalog-node/testUtils';
import { notificationService } from '@backstage/plugin-notifications-node';
import gitModule from '@promotions/backstage-plugin-promotions-backend-module-git';
import kubernetesModule from '@promotions/backstage-plugin-promotions-backend-module-kubernetes';
import ociModule from '@promotions/backstage-plugin-promotions-backend-module-oci';
import { PromotionsClient } from '@promotions/backstage-plugin-promotions-common';
import {
  documentReader,
  documentUrlOf,
  pipelineComponent,
  provideService,
  RunningBackend,
  startBackend,
} from '@promotions/testkit/backend';
import { until } from '@promotions/testkit/engine';
import { runCli } from '../../../packages/cli/src/__testUtils__/runCli';
import { Service } from './Service';
import { findKind, Setup } from './setup';
import { Deployer } from './Deployer';
import { KUBERNETES_ID } from './manifests';

/** The user of `limited` has only the manual's roles. `test` stands for the Kubernetes plugin's account. */
const CLUSTERS = { api: 'hosted', own: 'limited', shared: 'test' };
const USER = 'ada';

/** A user's access to one pipeline. */
export interface Session {
  client: PromotionsClient;
  pipelineId: string;
  /** Runs a command on the pipeline, and returns its output. */
  runCommand(command: string): Promise<string>;
}

/** The real backend with Backstage's real scheduler, and a database that survives a restart. */
export class Portal {
  /** When the backend last finished starting. */
  startedAt = 0;
  readonly #pipelineIds = new Map<Service, string>();
  readonly #openSessions = new Set<Promise<unknown>>();
  #restarted = Promise.resolve();
  #lastTurn: Promise<unknown> = Promise.resolve();
  #backend?: RunningBackend;

  constructor(
    private readonly options: {
      services: Service[];
      deployer: Deployer;
      databaseFolder: string;
    },
  ) {}

  /** Starts the backend, and waits until each service has a pipeline. */
  async start(): Promise<void> {
    await this.#startBackend();
    const { client } = this.#backend!;
    for (const service of this.options.services) {
      const entityRef = `component:default/${service.name}`;
      const { id, document } = await until(
        async () => (await client.listPipelines({ entityRef })).items[0],
        120_000,
      );
      if (document.errors.length > 0) {
        throw new Error(`${service.name}: ${JSON.stringify(document.errors)}`);
      }
      this.#pipelineIds.set(service, id);
    }
    await this.#waitForPromotions();
  }

  async stop(): Promise<void> {
    await this.#backend?.stop();
    this.#backend = undefined;
  }

  /** Waits for the open sessions, and delays new ones until the backend is back. */
  restart(): Promise<void> {
    const open = [this.#restarted, ...this.#openSessions];
    this.#restarted = Promise.allSettled(open).then(async () => {
      await this.stop();
      await this.#startBackend();
    });
    return this.#restarted;
  }

  /** Runs an action that no restart interrupts. */
  use<T>(service: Service, action: (session: Session) => Promise<T>) {
    const result = this.#restarted.then(() => action(this.#connect(service)));
    this.#openSessions.add(result);
    return result.finally(() => this.#openSessions.delete(result));
  }

  /**
   * Like `use`, but for one service at a time. The backend shares this process, so
   * reading all boards at once would slow down every step of its promotions.
   */
  useInTurn<T>(service: Service, action: (session: Session) => Promise<T>) {
    const result = this.#lastTurn.then(() => this.use(service, action));
    this.#lastTurn = Promise.allSettled([result]);
    return result;
  }

  /**
   * The new policy promotes the first version of many services at once. The first
   * releases would wait behind those promotions, and could miss their timeout.
   */
  async #waitForPromotions() {
    const { client } = this.#backend!;
    for (const id of this.#pipelineIds.values()) {
      await until(async () => {
        const { items } = await client.listPromotions(id, { phase: 'Running' });
        return items.length === 0;
      }, 300_000);
    }
  }

  #connect(service: Service): Session {
    const { as, baseUrl } = this.#backend!;
    const pipelineId = this.#pipelineIds.get(service)!;
    const env = {
      PROMOTIONS_URL: baseUrl,
      PROMOTIONS_TOKEN: mockCredentials.user.token(`user:default/${USER}`),
    };
    return {
      client: as(USER),
      pipelineId,
      async runCommand(command) {
        const result = await runCli([command, pipelineId], { env });
        if (result.code !== 0) {
          throw new Error(`${command} failed: ${JSON.stringify(result)}`);
        }
        return result.stdout;
      },
    };
  }

  async #startBackend() {
    const { services, deployer } = this.options;
    const documents = Object.fromEntries(
      services
        .filter(({ setup }) => setup.kind !== 'generated')
        .map(service => [service.name, buildDocument(service)]),
    );
    this.#backend = await startBackend({
      features: [
        gitModule,
        kubernetesModule,
        ociModule,
        schedulerServiceFactory,
        catalogServiceMock.factory({ entities: services.map(buildEntity) }),
        provideService(coreServices.discovery, deployer.plane.discovery),
        provideService(coreServices.urlReader, documentReader(documents)),
        provideService(notificationService, { async send() {} }),
      ],
      entities: false,
      config: this.#buildConfig(),
    });
    this.startedAt = Date.now();
  }

  #buildConfig() {
    const { services, deployer, databaseFolder } = this.options;
    const repositories = services
      .flatMap(it => [it.repository.remote.url, `http://${it.image}`])
      .map(url => ({ url, paths: ['**'], allowLoopback: true }));
    const clusters = [CLUSTERS.api, CLUSTERS.own].map(cluster => ({
      cluster,
      namespaces: ['*'],
    }));
    const connection = { directory: databaseFolder };
    return {
      backend: {
        database: { client: 'better-sqlite3', connection },
        reading: { allow: [{ host: new URL(documentUrlOf('any')).host }] },
      },
      promotions: {
        limits: { drain: '1s' },
        // Stands in for the webhooks of the registry and the git host.
        discovery: { interval: '5s' },
        grants: [{ name: 'all', repositories, clusters }],
        policies: [{ name: 'prod', stages: ['prod'], autoPromotion: true }],
        kubernetes: {
          annotations: { clusters: [CLUSTERS.shared], namespaces: ['*'] },
        },
        argocd: deployer.api && {
          instances: [{ name: CLUSTERS.api, ...deployer.api }],
          annotations: { instances: [CLUSTERS.api], projects: ['*'] },
        },
      },
    };
  }
}

function buildEntity({ name, setup }: Service): Entity {
  const entity = pipelineComponent(name, documentUrlOf(name));
  if (setup.kind === 'generated') {
    entity.metadata.annotations =
      setup.transport === 'selector'
        ? { [KUBERNETES_ID]: name }
        : { 'argocd/app-selector': `service=${name}` };
  }
  return entity;
}

function buildDocument({ name, image, setup, repository, dev, prod }: Service) {
  const stages = [dev, prod].map(stage => {
    const kind = findKind(setup, stage.name);
    const promotion = {
      strategy: kind === 'promoted' ? 'commit' : 'external',
      ...(kind !== 'gitless' && {
        repository: repository.remote.url,
        kustomize: { path: stage.name },
      }),
      ...nameObject(setup, name, stage.application),
    };
    return { name: stage.name, promotion };
  });
  return JSON.stringify({
    apiVersion: 'promotions/v1alpha1',
    kind: 'Pipeline',
    metadata: { name },
    spec: { image: `http://${image}`, stages },
  });
}

function nameObject({ transport }: Setup, service: string, name: string) {
  const cluster = transport === 'api' ? CLUSTERS.api : CLUSTERS.own;
  switch (transport) {
    case 'flux':
      return { flux: { cluster, namespace: name, name } };
    case 'selector':
      return {
        kubernetes: {
          cluster,
          namespace: name,
          selector: `${KUBERNETES_ID}=${service}`,
        },
      };
    default:
      return { argocd: { cluster, name } };
  }
}
