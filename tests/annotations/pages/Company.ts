import { coreServices } from '@backstage/backend-plugin-api';
import { mockCredentials } from '@backstage/backend-test-utils';
import { Entity } from '@backstage/catalog-model';
import ociModule from '@promotions/backstage-plugin-promotions-backend-module-oci';
import { documentReader, provideService } from '@promotions/testkit/backend';
import { CompanyNetwork, setEnvironment } from '@promotions/testkit/net';
import { ImageRepository } from '@promotions/testkit/registry';
import { join } from 'node:path';
import { stringify } from 'yaml';
import { runCli } from '../../../packages/cli/src/__testUtils__/runCli';
import { TestGitea } from '../../../plugins/promotions-backend-module-gitea/src/__testUtils__/TestGitea';
import { TestRepository } from '../../../plugins/promotions-backend-module-gitea/src/__testUtils__/TestRepository';
import { ApiWorld } from '../../../plugins/promotions-backend-module-kubernetes/src/__testUtils__/ApiWorld';
import { createPermissionFeatures } from '../../permissions/lib/permissionFeatures';
import { buildWorkload } from '../Cluster';
import { Portal, startPortal } from '../Portal';

/** How a team has laid out its deployments before it meets Promotions. */
export interface Layout {
  tool: 'Kustomize' | 'Helm';
  tags: 'semantic versions' | 'commit hashes';
  regions: 1 | 2;
}

/** In no DNS, so the backend and Argo CD reach it through the test's proxy. */
export const HOST = 'git.corp.test';
export const IMAGE = `${HOST}/acme/orders`;
const GITOPS = `https://${HOST}/acme/gitops.git`;
const SOURCE = `https://${IMAGE}/src/branch/main`;

/** Text in each values file that no list may show. */
export const PRIVATE_KEY = 'licenseOfAcme';

/** The groups of each user. `team` owns the component. */
const USERS = {
  owner: ['team'],
  teammate: ['team'],
  manager: ['release'],
  admin: ['platform'],
  // The harness reads the boards as Backstage's default mock user.
  [mockCredentials.user().principal.userEntityRef.split('/')[1]]: [],
};

const apiVersion = 'backstage.io/v1alpha1';
const RELEASE_GROUP: Entity = {
  apiVersion,
  kind: 'Group',
  metadata: { name: 'release', namespace: 'default' },
  relations: [{ type: 'hasMember', targetRef: 'user:default/manager' }],
};

/** The manual's example company, with a real Gitea and Argo CD. Permissions are off, as in the manual. */
export class Company {
  readonly world = new ApiWorld();
  readonly documents: Record<string, string> = {};
  readonly component: Entity = {
    apiVersion,
    kind: 'Component',
    metadata: {
      name: 'orders',
      namespace: 'default',
      annotations: {
        'argocd/app-selector': 'app=orders',
        'backstage.io/managed-by-location': `url:${SOURCE}/catalog-info.yaml`,
      },
    },
    spec: { owner: 'group:default/team' },
    relations: [{ type: 'ownedBy', targetRef: 'group:default/team' }],
  };
  /** The folders below `orders` that production deploys. */
  readonly production: string[];
  portal!: Portal;
  #gitea?: TestGitea;
  #network?: CompanyNetwork;
  #gitops!: TestRepository;
  #forgeToken!: string;
  #restoreEnvironment?: () => void;

  constructor(private readonly layout: Layout) {
    this.production = layout.regions === 1 ? ['prod'] : ['prod-eu', 'prod-us'];
  }

  /** Starts the services, with every stage on the tag. */
  async start(tag: string) {
    const folders = ['dev', 'staging', ...this.production];
    const starting = [this.#startForge(folders, tag), this.world.start()];
    // Both must have settled before `stop` runs.
    await Promise.allSettled(starting);
    await Promise.all(starting);
    await this.#createApplications(folders);
    this.#restoreEnvironment = setEnvironment({
      ...this.#network!.environment,
      // The network's own CA takes NODE_EXTRA_CA_CERTS.
      SSL_CERT_FILE: this.world.argoCd.plane.certificateFile,
    });
  }

  async stop() {
    await this.portal?.stop();
    this.#restoreEnvironment?.();
    await Promise.all([
      this.world.stop(),
      this.#gitea?.stop(),
      this.#network?.stop(),
    ]);
  }

  /** Starts or restarts the backend with the keys `permission` and `promotions`. */
  async restartBackend({ promotions, ...config }: { promotions: object }) {
    await this.portal?.stop();
    const { api } = this.world;
    const directory = join(this.#gitea!.folder, 'backstage');
    this.portal = await startPortal({
      argoCd: { url: api.url, token: api.tokens.reader },
      components: {},
      entities: [this.component, RELEASE_GROUP],
      features: [
        ociModule,
        ...createPermissionFeatures(undefined, USERS),
        provideService(
          coreServices.urlReader,
          documentReader(this.documents, () => `${SOURCE}/promotions.yaml`),
        ),
      ],
      config: {
        ...config,
        backend: {
          database: { client: 'better-sqlite3', connection: { directory } },
        },
        integrations: {
          gitea: [{ host: HOST, username: 'bot', password: this.#forgeToken }],
        },
      },
      promotions: { ...promotions, limits: { drain: '1s' } },
    });
  }

  run(user: string, line: string, stdin?: string) {
    const env = {
      PROMOTIONS_URL: this.portal.baseUrl,
      PROMOTIONS_TOKEN: mockCredentials.user.token(`user:default/${user}`),
    };
    return runCli(line.split(' '), { env, stdin });
  }

  async pushImage(tag: string) {
    const { url, token } = this.#gitea!;
    const created = new Date().toISOString();
    await new ImageRepository(`${url}/v2/acme/orders`, {
      authorization: `Basic ${btoa(`admin:${token}`)}`,
    }).image(tag, { created });
  }

  commit(folder: string, tag: string) {
    return this.#gitops.commit(this.#buildFiles(folder, tag));
  }

  /** Does what the team's CI job does. */
  async deploy(folder: string, tag: string) {
    await this.commit(folder, tag);
    const revision = await this.#gitops.head('main');
    await this.world.sync(`orders-${folder}`, { revision });
  }

  /** Returns the file that has the version of a folder. */
  readGit(folder: string) {
    const isHelm = this.layout.tool === 'Helm';
    const name = isHelm ? 'values.yaml' : 'kustomization.yaml';
    return this.#gitops.file(`orders/${folder}/${name}`);
  }

  /** Returns the image of the Deployment that Argo CD has applied. */
  async readCluster(folder: string) {
    const deployment = await this.world.argoCd.plane
      .admin(`orders-${folder}`)
      .get({ apiVersion: 'apps/v1', plural: 'deployments' }, 'orders');
    return /"image":"([^"]+)"/.exec(JSON.stringify(deployment))?.[1];
  }

  #buildFiles(folder: string, tag: string): Record<string, string> {
    const path = `orders/${folder}`;
    const toManifest = (image: string) =>
      stringify(buildWorkload('orders', { labels: {}, images: [image] }));
    return this.layout.tool === 'Helm'
      ? {
          [`${path}/Chart.yaml`]:
            'apiVersion: v2\nname: orders\nversion: 0.1.0\n',
          [`${path}/values.yaml`]: stringify({
            image: { tag, [PRIVATE_KEY]: true },
          }),
          [`${path}/templates/orders.yaml`]: toManifest(
            `${IMAGE}:{{ .Values.image.tag }}`,
          ),
        }
      : {
          [`${path}/orders.yaml`]: toManifest(IMAGE),
          [`${path}/kustomization.yaml`]: stringify({
            resources: ['orders.yaml'],
            images: [{ name: IMAGE, newTag: tag }],
          }),
        };
  }

  async #startForge(folders: string[], tag: string) {
    const server = { ROOT_URL: `https://${HOST}/` };
    const gitea = (this.#gitea = await TestGitea.start({ server }));
    this.#network = await CompanyNetwork.start();
    await this.#network.expose(HOST, Number(new URL(gitea.url).port));
    await gitea.addTeam('bots', ['bot']);
    this.#forgeToken = await gitea.tokenOf('bot');
    this.#gitops = await TestRepository.create(gitea, 'gitops', {
      main: Object.assign({}, ...folders.map(it => this.#buildFiles(it, tag))),
    });
    await this.pushImage(tag);
  }

  async #createApplications(folders: string[]) {
    const { argoCd } = this.world;
    const labels = { 'argocd.argoproj.io/secret-type': 'repository' };
    await argoCd.plane.admin('argocd').create(
      { apiVersion: 'v1', plural: 'secrets' },
      {
        metadata: { name: 'gitops', labels },
        stringData: {
          url: GITOPS,
          username: 'admin',
          password: this.#gitea!.token,
          proxy: this.#network!.environment.HTTPS_PROXY,
          insecure: 'true',
        },
      },
    );
    await Promise.all(
      folders.map(async folder => {
        const name = await argoCd.plane.namespace(`orders-${folder}`);
        const path = `orders/${folder}`;
        await argoCd.createApplication(
          { name, labels: { app: 'orders' } },
          { source: { repoURL: GITOPS, targetRevision: 'main', path } },
        );
        await this.world.sync(name);
      }),
    );
  }
}
