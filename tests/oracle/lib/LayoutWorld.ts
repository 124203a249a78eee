import { schedulerServiceFactory } from '@backstage/backend-defaults/scheduler';
import { coreServices } from '@backstage/backend-plugin-api';
import { catalogServiceMock } from '@backstage/plugin-catalog-node/testUtils';
import gitModule from '@promotions/backstage-plugin-promotions-backend-module-git';
import githubModule from '@promotions/backstage-plugin-promotions-backend-module-github';
import kubernetesModule from '@promotions/backstage-plugin-promotions-backend-module-kubernetes';
import ociModule from '@promotions/backstage-plugin-promotions-backend-module-oci';
import {
  documentReader,
  documentUrlOf,
  pipelineComponent,
  provideService,
  RunningBackend,
  startBackend,
} from '@promotions/testkit/backend';
import { until } from '@promotions/testkit/engine';
import { TestGithub } from '@promotions/testkit/github';
import { ImageRepository, startRegistry } from '@promotions/testkit/registry';
import { join } from 'node:path';
import { stringify } from 'yaml';
import { ARGOCD_NAMESPACE } from '../../../plugins/promotions-backend-module-kubernetes/src/__testUtils__/ArgoCd';
import { bindRole } from '../../../plugins/promotions-backend-module-kubernetes/src/__testUtils__/bindRole';
import { workloadsRole } from '../../../plugins/promotions-backend-module-kubernetes/src/__testUtils__/manual';
import { startArgoCd } from './argoCdDeployer';
import { Deployer } from './Deployer';
import { Layout, NEXT_VERSION, Team } from './layouts';
import { buildDeployment } from './manifests';
import { FIRST_VERSION, StageName, STAGES } from './setup';
import { findVersions } from './truth';

const SECRETS = { apiVersion: 'v1', plural: 'secrets' };
const PODS = { apiVersion: 'v1', plural: 'pods' };

export const TIMEOUT_MS = 240_000;

interface Pod {
  metadata: { deletionTimestamp?: string };
  spec: { containers: Array<{ image: string }> };
  status: { containerStatuses?: Array<{ ready: boolean }> };
}

const toList = (items: object[]) =>
  JSON.stringify({ apiVersion: 'v1', kind: 'List', items });

/**
 * One component for each layout, with a policy for both stages. Argo CD, the control plane,
 * git and the registry are real. The pods' statuses and GitHub's API are simulated.
 */
export class LayoutWorld {
  #github!: TestGithub;
  #deployer!: Deployer;
  #backend!: RunningBackend;
  #registryUrl!: string;
  readonly #started: Array<{ stop(): Promise<void> }> = [];

  async start(layouts: Layout[]): Promise<void> {
    const github = this.#own(await TestGithub.start());
    this.#github = github;
    const folder = join(github.server.repositories.root, 'registry');
    this.#registryUrl = this.#own(await startRegistry(folder)).url;
    const deployer = this.#own(await startArgoCd(false));
    this.#deployer = deployer;
    await github.repo.commit(
      Object.assign({}, ...layouts.map(it => this.#buildFiles(it))),
    );
    await deployer.plane.admin(ARGOCD_NAMESPACE).create(SECRETS, {
      metadata: {
        name: 'git',
        labels: { 'argocd.argoproj.io/secret-type': 'repository' },
      },
      stringData: { url: github.cloneUrl, ...github.grant.credentials },
    });
    await Promise.all(layouts.map(it => this.#deploy(it)));
    this.#backend = this.#own(await this.#startBackend(layouts));
    await until(
      async () =>
        (await this.#backend.client.listPipelines()).items.length ===
        layouts.length,
      TIMEOUT_MS,
    );
  }

  /** Also cleans up after a failed start. */
  async stop(): Promise<void> {
    for (const system of this.#started.splice(0).reverse()) {
      await system.stop();
    }
  }

  teamOf({ name }: Layout): Team {
    const { plane, workloads } = this.#deployer;
    const application = `${name}-dev`;
    return {
      name,
      image: this.#imageOf(name),
      github: this.#github,
      dev: plane.admin(application),
      push: (suffix = '') => this.#push(name + suffix, NEXT_VERSION),
      setCrashing: isCrashing =>
        workloads.setRule(application, image =>
          isCrashing && image.includes(NEXT_VERSION) ? 'Crashing' : 'Ready',
        ),
      setOthers: async items => {
        // A promotion of another component can move the branch at the same time.
        await until(() =>
          this.#github.repo
            .commit({ [`${name}/dev/others.json`]: toList(items) })
            .catch(() => false),
        );
        await this.#deployer.refresh(application);
      },
      startAnyway: async stage => {
        const { client } = this.#backend;
        const { stages } = await client.getBoard(name);
        await client.confirmRequest(
          stages.find(it => it.name === stage)!.promotion!.id,
        );
      },
      waitForFinding: async (stage, text) => {
        await until(
          async () => text.test(await this.readFindings(name, stage)),
          TIMEOUT_MS,
        );
      },
    };
  }

  /** Returns one line for each finding, with its kind, summary and actions. */
  async readFindings(name: string, stage: StageName): Promise<string> {
    const { stages } = await this.#backend.client.getBoard(name);
    return (stages.find(it => it.name === stage)!.findings ?? [])
      .map(
        it =>
          `${it.kind}: ${it.summary} ${it.actions.map(({ text }) => text).join(' ')}`,
      )
      .join('\n');
  }

  async isInGit(name: string, stage: StageName): Promise<boolean> {
    const file = await this.#github.repo.file(
      `${name}/${stage}/app/kustomization.yaml`,
    );
    return file.includes(NEXT_VERSION);
  }

  /** Lists the distinct states of the pods in `dev`, such as `1.0.0 ready`. */
  async readPods(name: string): Promise<string[]> {
    const { items } = await this.#deployer.plane
      .admin(`${name}-dev`)
      .list<Pod>(PODS);
    const states = items
      .filter(it => !it.metadata.deletionTimestamp)
      .map(({ spec, status }) => {
        const [version] = findVersions(spec.containers[0].image);
        return `${version} ${status.containerStatuses?.[0].ready ? 'ready' : 'not ready'}`;
      });
    return [...new Set(states)];
  }

  #buildFiles({ name, workloads, others, suffixes = [] }: Layout) {
    const image = this.#imageOf(name);
    const images = ['', ...suffixes].map(it => ({
      name: image + it,
      newTag: FIRST_VERSION,
    }));
    const web = [buildDeployment('web', image, 1)];
    return Object.fromEntries(
      STAGES.flatMap(stage => {
        const isDev = stage === 'dev';
        return Object.entries({
          'kustomization.yaml': stringify({
            resources: ['app', 'others.json'],
          }),
          'others.json': toList((isDev && others?.(image)) || []),
          'app/kustomization.yaml': stringify({
            resources: ['all.json'],
            images,
          }),
          'app/all.json': toList((isDev && workloads?.(image)) || web),
        }).map(([path, text]) => [`${name}/${stage}/${path}`, text]);
      }),
    );
  }

  async #deploy({ name, transport, suffixes }: Layout) {
    const deployer = this.#deployer;
    for (const stage of STAGES) {
      const application = `${name}-${stage}`;
      await deployer.plane.namespace(application);
      if (transport === 'workloads') {
        await bindRole(deployer.plane, workloadsRole, application);
      }
      await deployer.create({
        name: application,
        service: name,
        stage,
        path: `${name}/${stage}`,
        repository: this.#github.cloneUrl,
        isAutomated: true,
      });
    }
    // The earlier version shows that the images belong together.
    for (const suffix of suffixes ? ['', ...suffixes] : []) {
      await this.#push(name + suffix, FIRST_VERSION);
    }
    await until(
      async () =>
        (await this.readPods(name)).join() === `${FIRST_VERSION} ready`,
      TIMEOUT_MS,
    );
  }

  #buildDocument({ name, transport, suffixes = [], promotion }: Layout) {
    const cluster = transport === 'api' ? 'hosted' : 'limited';
    const images = ['', ...suffixes].map(it => name + it);
    const subscriptions = images.map(it => ({
      image: { repository: `http://${this.#imageOf(it)}` },
    }));
    const stages = STAGES.map(stage => ({
      name: stage,
      promotion: {
        strategy: 'commit',
        repository: this.#github.cloneUrl,
        kustomize: { path: `${name}/${stage}/app` },
        argocd: { cluster, name: `${name}-${stage}` },
        ...promotion?.[stage],
      },
    }));
    return JSON.stringify({
      apiVersion: 'promotions/v1alpha1',
      kind: 'Pipeline',
      metadata: { name },
      spec: { origins: [{ name: 'default', subscriptions }], stages },
    });
  }

  #startBackend(layouts: Layout[]) {
    const { plane, api } = this.#deployer;
    const { grant, integration } = this.#github;
    const registry = { url: `${this.#registryUrl}/*`, allowLoopback: true };
    const clusters = ['hosted', 'limited'].map(cluster => ({
      cluster,
      namespaces: ['*'],
    }));
    const documents = Object.fromEntries(
      layouts.map(it => [it.name, this.#buildDocument(it)]),
    );
    const entities = layouts.map(({ name }) =>
      pipelineComponent(name, documentUrlOf(name)),
    );
    return startBackend({
      features: [
        gitModule,
        githubModule,
        kubernetesModule,
        ociModule,
        schedulerServiceFactory,
        catalogServiceMock.factory({ entities }),
        provideService(coreServices.urlReader, documentReader(documents)),
        provideService(coreServices.discovery, plane.discovery),
      ],
      entities: false,
      config: {
        backend: {
          reading: { allow: [{ host: new URL(documentUrlOf('any')).host }] },
        },
        integrations: { github: [integration] },
        promotions: {
          limits: { drain: '1s' },
          // Stands in for the webhooks of the registry and the git host.
          discovery: { interval: '5s' },
          git: { pullRequests: { interval: '1s' } },
          grants: [{ name: 'all', repositories: [grant, registry], clusters }],
          policies: [{ name: 'automatic', autoPromotion: true }],
          argocd: { instances: [{ name: 'hosted', ...api }] },
        },
      },
    });
  }

  #imageOf(name: string): string {
    return `${new URL(this.#registryUrl).host}/${name}`;
  }

  async #push(name: string, tag: string) {
    await new ImageRepository(`${this.#registryUrl}/v2/${name}`).image(tag);
  }

  #own<S extends { stop(): Promise<void> }>(system: S): S {
    this.#started.push(system);
    return system;
  }
}
