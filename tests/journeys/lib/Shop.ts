import { coreServices } from '@backstage/backend-plugin-api';
import { Entity } from '@backstage/catalog-model';
import {
  documentReader,
  documentUrlOf,
  pipelineComponent,
  provideService,
  RunningBackend,
  startBackend,
} from '@promotions/testkit/backend';
import { CompanyNetwork, setEnvironment } from '@promotions/testkit/net';
import { ImageRepository } from '@promotions/testkit/registry';
import { stringify } from 'yaml';
import { isDeepStrictEqual } from 'node:util';
import { notificationService } from '@backstage/plugin-notifications-node';
import { TestGitea } from '../../../plugins/promotions-backend-module-gitea/src/__testUtils__/TestGitea';
import { TestRepository } from '../../../plugins/promotions-backend-module-gitea/src/__testUtils__/TestRepository';
import { ArgoCd } from '../../../plugins/promotions-backend-module-kubernetes/src/__testUtils__/ArgoCd';
import { until } from '../../../plugins/promotions-backend-module-kubernetes/src/__testUtils__/until';
import { MODULES } from '../../docs/lib/registry';
import { applicationMetadata } from './Target';

/** In no DNS, so the backend reaches it through the test's proxy. */
const HOST = 'git.corp.test';
const REPOSITORY = `https://${HOST}/acme/gitops.git`;
/** In the order of their dependencies. */
const NAMES = ['migrate', 'api', 'web'];
const STAGES = ['staging', 'prod'] as const;
const JOBS = { apiVersion: 'batch/v1', plural: 'jobs' };
const DEPLOYMENTS = { apiVersion: 'apps/v1', plural: 'deployments' };

const imageOf = (name: string) => `${HOST}/acme/${name}`;

function workload(name: string) {
  const containers = [{ name, image: imageOf(name) }];
  const labels = { app: name };
  return name === 'migrate'
    ? {
        apiVersion: 'batch/v1',
        kind: 'Job',
        // A Job's template is immutable, so Argo CD must recreate it.
        metadata: {
          name,
          annotations: {
            'argocd.argoproj.io/sync-options': 'Force=true,Replace=true',
          },
        },
        spec: { template: { spec: { restartPolicy: 'Never', containers } } },
      }
    : {
        apiVersion: 'apps/v1',
        kind: 'Deployment',
        metadata: { name },
        spec: {
          progressDeadlineSeconds: 15,
          selector: { matchLabels: labels },
          template: { metadata: { labels }, spec: { containers } },
        },
      };
}

const FILES = Object.fromEntries(
  NAMES.flatMap(name => [
    [`${name}/base/kustomization.yaml`, 'resources: [workload.yaml]\n'],
    [`${name}/base/workload.yaml`, stringify(workload(name))],
    ...STAGES.map(stage => [
      `${name}/${stage}/kustomization.yaml`,
      stringify({
        resources: ['../base'],
        images: [{ name: imageOf(name), newTag: '1.0.0' }],
      }),
    ]),
  ]),
);

function pipelineDocument(name: string): string {
  const inProd: Record<string, object> = {
    migrate: { forwardOnly: true },
    api: { strategy: 'pull-request' },
  };
  return stringify({
    apiVersion: 'promotions/v1alpha1',
    kind: 'Pipeline',
    metadata: { name },
    spec: {
      image: imageOf(name),
      promotion: {
        strategy: 'commit',
        repository: REPOSITORY,
        kustomize: { path: `${name}/\${{ stage.name }}` },
        argocd: { cluster: 'test', name: `${name}-\${{ stage.name }}` },
      },
      stages: [{ name: 'staging' }, { name: 'prod', promotion: inProd[name] }],
    },
  });
}

const ENTITIES: Entity[] = [
  ...NAMES.map((name, index) => ({
    ...pipelineComponent(name, documentUrlOf(name)),
    relations: [
      { type: 'partOf', targetRef: 'system:default/shop' },
      ...NAMES.slice(0, index).map(it => ({
        type: 'dependsOn',
        targetRef: `component:default/${it}`,
      })),
    ],
  })),
  {
    apiVersion: 'backstage.io/v1alpha1',
    kind: 'Group',
    metadata: { name: 'release', namespace: 'default' },
    relations: [{ type: 'hasMember', targetRef: 'user:default/rita' }],
  },
];

function configuration(password: string) {
  const environment = (name: string, stage: string) => ({
    name,
    owns: { repositories: [{ url: REPOSITORY, paths: [`*/${stage}`] }] },
  });
  const approval = { from: ['group:default/release'] };
  return {
    integrations: { gitea: [{ host: HOST, password }] },
    promotions: {
      limits: { drain: '1s' },
      discovery: { interval: '2s' },
      git: { pullRequests: { interval: '1s' } },
      grants: [
        {
          name: 'shop',
          repositories: [
            { url: REPOSITORY, paths: ['*/staging', '*/prod'] },
            ...NAMES.map(name => ({ url: `https://${imageOf(name)}` })),
          ],
          clusters: [{ cluster: 'test', namespaces: ['argocd'] }],
        },
      ],
      environments: [
        environment('staging', 'staging'),
        environment('production', 'prod'),
      ],
      policies: [
        { name: 'automatic', environments: ['staging'], autoPromotion: true },
        {
          name: 'release',
          environments: ['production'],
          gates: [{ name: 'release', approval }],
        },
      ],
    },
  };
}

/** A System of three components on a real Gitea and a real Argo CD. Pods and the catalog are simulated. */
export class Shop {
  backend!: RunningBackend;
  gitops!: TestRepository;
  #gitea!: TestGitea;
  #argoCd!: ArgoCd;
  readonly #stops: Array<() => unknown> = [];

  async start(): Promise<void> {
    this.#argoCd = this.#own(await ArgoCd.start());
    this.#gitea = this.#own(
      await TestGitea.start({ server: { ROOT_URL: `https://${HOST}/` } }),
    );
    const network = this.#own(await CompanyNetwork.start());
    await network.expose(HOST, Number(new URL(this.#gitea.url).port));
    await this.#gitea.addTeam('bots', ['bot']);
    this.gitops = await TestRepository.create(this.#gitea, 'gitops', {
      main: FILES,
    });
    await this.#createApplications();
    this.#stops.push(setEnvironment(network.environment));
    const documents = Object.fromEntries(
      NAMES.map(name => [name, pipelineDocument(name)]),
    );
    this.backend = this.#own(
      await startBackend({
        features: [
          MODULES.git,
          MODULES.gitea,
          MODULES.kubernetes,
          MODULES.oci,
          provideService(notificationService, { send: async () => {} }),
          provideService(coreServices.discovery, this.#argoCd.plane.discovery),
          provideService(coreServices.urlReader, documentReader(documents)),
        ],
        entities: ENTITIES,
        config: configuration(await this.#gitea.tokenOf('bot')),
      }),
    );
  }

  /** Also cleans up after a failed start. */
  async stop(): Promise<void> {
    for (const stop of this.#stops.reverse()) {
      await stop();
    }
  }

  /** Pushes an image of each component, and waits until staging has verified them. */
  async publish(version: string): Promise<void> {
    await this.#push(version);
    const request = { system: 'shop', environment: 'production' };
    let rows: unknown;
    await until(async () => {
      rows = await this.backend.client
        .previewTrain(request)
        .then(
          plan =>
            plan.rows.map(it =>
              it.message && it.status !== 'member'
                ? it.message
                : it.freight[0].version,
            ),
          String,
        );
      return isDeepStrictEqual(
        rows,
        NAMES.map(() => version),
      );
    }).catch(cause =>
      Promise.reject(
        new Error(`The preview has ${JSON.stringify(rows)}`, { cause }),
      ),
    );
  }

  /** Makes a version's pods crash in production. */
  crash(name: string, version: string): void {
    this.#argoCd.workloads.setRule(`${name}-prod`, image =>
      image.includes(`:${version}`) ? 'Crashing' : undefined,
    );
  }

  /** Reads the tag of each workload in production. */
  async versionsInCluster(): Promise<Record<string, string | undefined>> {
    const entries = NAMES.map(async name => {
      const { spec } = Object(
        await this.#argoCd.plane
          .admin(`${name}-prod`)
          .get(name === 'migrate' ? JOBS : DEPLOYMENTS, name),
      );
      return [
        name,
        /:([\d.]+)/.exec(spec?.template.spec.containers[0].image)?.[1],
      ];
    });
    return Object.fromEntries(await Promise.all(entries));
  }

  /** Lists the components whose production overlay has changed, oldest change first. */
  async changesInProduction(): Promise<string[]> {
    // Reading a file fetches the branch.
    await this.gitops.file('web/prod/kustomization.yaml');
    const log = await this.gitops.git(
      'log',
      '--reverse',
      '--first-parent',
      '--diff-filter=M',
      '--name-only',
      '--format=',
      'main',
      '--',
      '*/prod/*',
    );
    return log
      .split('\n')
      .filter(Boolean)
      .map(path => path.split('/')[0]);
  }

  async #push(version: string): Promise<void> {
    const { url, token } = this.#gitea;
    const authorization = `Basic ${btoa(`admin:${token}`)}`;
    for (const name of NAMES) {
      await new ImageRepository(`${url}/v2/acme/${name}`, {
        authorization,
      }).image(version);
    }
  }

  /** Argo CD reaches Gitea directly, as it would at an internal address. */
  async #createApplications(): Promise<void> {
    const { plane } = this.#argoCd;
    const repoURL = this.gitops.url;
    await this.#push('1.0.0');
    await plane.admin('argocd').create(
      { apiVersion: 'v1', plural: 'secrets' },
      {
        metadata: {
          name: 'gitops',
          labels: { 'argocd.argoproj.io/secret-type': 'repository' },
        },
        stringData: {
          url: repoURL,
          username: 'admin',
          password: this.#gitea.token,
        },
      },
    );
    for (const [component, stage] of NAMES.flatMap(name =>
      STAGES.map(it => [name, it] as const),
    )) {
      const metadata = applicationMetadata(component, stage);
      const source = {
        repoURL,
        targetRevision: 'main',
        path: `${component}/${stage}`,
      };
      await plane.namespace(metadata.name);
      await this.#argoCd.createApplication(metadata, { source });
      await this.#argoCd.patchApplication(metadata.name, {
        operation: { sync: {} },
      });
    }
  }

  #own<S extends { stop(): Promise<void> }>(system: S): S {
    this.#stops.push(() => system.stop());
    return system;
  }
}
