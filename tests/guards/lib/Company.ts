import { databaseServiceFactory } from '@backstage/backend-defaults/database';
import { permissionsServiceFactory } from '@backstage/backend-defaults/permissions';
import { permissionsRegistryServiceFactory } from '@backstage/backend-defaults/permissionsRegistry';
import {
  BackendFeature,
  coreServices,
  UserInfoService,
} from '@backstage/backend-plugin-api';
import { mockServices } from '@backstage/backend-test-utils';
import { Entity } from '@backstage/catalog-model';
import {
  NotificationSendOptions,
  notificationService,
} from '@backstage/plugin-notifications-node';
import permissionPlugin from '@backstage/plugin-permission-backend';
import gitModule from '@promotions/backstage-plugin-promotions-backend-module-git';
import githubModule from '@promotions/backstage-plugin-promotions-backend-module-github';
import ociModule from '@promotions/backstage-plugin-promotions-backend-module-oci';
import policyModule from '@promotions/backstage-plugin-promotions-backend/permission-policy';
import { hasPromotionEnded } from '@promotions/backstage-plugin-promotions-backend/planner';
import {
  actingAuth,
  documentReader,
  provideService,
  RunningBackend,
  startBackend,
} from '@promotions/testkit/backend';
import { until } from '@promotions/testkit/engine';
import { TestGithub } from '@promotions/testkit/github';
import { ImageRepository, startRegistry } from '@promotions/testkit/registry';
import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import { stringify } from 'yaml';
import { SET_UPS, Yaml } from './setUps';
import {
  component,
  COMPONENTS,
  documentUrl,
  GROUPS,
  groups,
  manifests,
} from './teams';

/** The recommended policy decides in both cases, so the guards must hold in both. */
export const PERMISSIONS = ['off', 'on'] as const;

export interface CompanyOptions {
  /** The value of `permission.enabled`. With `off`, there is no permission plugin. Defaults to `on`. */
  permissions?: (typeof PERMISSIONS)[number];
  /** Replaces keys of `permission.promotions`. */
  roles?: Yaml;
  setUp: keyof typeof SET_UPS;
  /** Keeps the policies that promote automatically. */
  automatic?: boolean;
  /** Edits the `promotions` configuration, as an administrator would. */
  configure?(promotions: Yaml, company: Company): void;
  /** The permission policy, if permissions are on. Defaults to the recommended one. */
  policy?: BackendFeature;
  /** The components in the catalog. Defaults to those of both teams. */
  components?(company: Company): Entity[];
}

const userInfo: UserInfoService = {
  async getUserInfo({ principal }) {
    const { userEntityRef } = principal as { userEntityRef: string };
    const memberOf = Object.keys(GROUPS)
      .filter(group => GROUPS[group].includes(userEntityRef.split('/')[1]))
      .map(group => `group:default/${group}`);
    return { userEntityRef, ownershipEntityRefs: [userEntityRef, ...memberOf] };
  },
};

/**
 * Two teams that share a GitOps repository, under the recommended permission
 * policy. Git and the registry are real, and GitHub's API is simulated.
 */
export class Company {
  github!: TestGithub;
  backend!: RunningBackend;
  /** The documents of the set-up, by component. */
  generated!: Record<string, Yaml>;
  readonly logger = mockServices.logger.mock({ child: () => this.logger });
  readonly notifications: NotificationSendOptions[] = [];
  readonly #documents: Record<string, string> = {};
  readonly #started: Array<{ stop(): Promise<void> }> = [];
  #registryUrl!: string;
  #promotions: Yaml;
  #options!: CompanyOptions;
  #databases!: string;

  async start(options: CompanyOptions): Promise<void> {
    const github = this.#own(await TestGithub.start());
    this.github = github;
    const { repositories } = github.server;
    const folder = join(repositories.root, 'work');
    await mkdir(folder);
    const registry = await startRegistry(join(repositories.root, 'registry'));
    this.#registryUrl = this.#own(registry).url;
    const url = github.cloneUrl;
    await github.repo.commit(
      Object.assign(
        {},
        ...COMPONENTS.map(name => manifests(name, this.imageOf(name), url)),
      ),
    );
    const { promotions, documents } = await SET_UPS[options.setUp]({
      folder,
      repository: { url, directory: repositories.directory('deploy') },
      imageOf: name => this.imageOf(name),
    });
    this.generated = documents;
    COMPONENTS.forEach(n => (this.#documents[n] = stringify(documents[n])));
    options.configure?.(promotions, this);
    this.#promotions = promotions;
    this.#options = options;
    this.#databases = join(repositories.root, 'databases');
    this.backend = await this.#startBackend(promotions, options);
    this.#own({ stop: () => this.backend.stop() });
  }

  /** Restarts the backend on its database, with an edited copy of the first configuration. */
  async restart(
    edit: (promotions: Yaml) => void = () => {},
    options: Partial<CompanyOptions> = {},
  ): Promise<void> {
    const promotions = JSON.parse(JSON.stringify(this.#promotions));
    edit(promotions);
    await this.backend.stop();
    this.backend = await this.#startBackend(promotions, {
      ...this.#options,
      ...options,
    });
  }

  /** Also cleans up after a failed start. */
  async stop(): Promise<void> {
    for (const system of this.#started.splice(0).reverse()) {
      await system.stop();
    }
  }

  imageOf(name: string): string {
    return `${new URL(this.#registryUrl).host}/${name}`;
  }

  async pipeline(name: string, namespace = 'default') {
    const entityRef = `component:${namespace}/${name}`;
    const { items } = await this.backend.serviceClient.listPipelines({
      entityRef,
    });
    return items[0];
  }

  /** Replaces a component's document with an edited copy of the generated one. */
  async declare(name: string, edit: (spec: Yaml) => void = () => {}) {
    const document = JSON.parse(JSON.stringify(this.generated[name]));
    edit(document.spec);
    this.#documents[name] = stringify(document);
    const { id } = await this.pipeline(name);
    const refreshed = await this.backend.serviceClient.refreshPipeline(id);
    if (refreshed.document.errors.length > 0) {
      throw new Error(JSON.stringify(refreshed.document.errors));
    }
  }

  /** Pushes an image, and creates its version as CI does. */
  async publish(name: string, tag: string) {
    const images = new ImageRepository(`${this.#registryUrl}/v2/${name}`);
    const { digest } = await images.image(tag);
    const repository = this.imageOf(name);
    await this.backend.serviceClient.createFreight(
      (await this.pipeline(name)).id,
      { artifacts: [{ kind: 'image', repository, tag, digest }] },
    );
    return { digest };
  }

  /** Promotes as the component's owner, and waits for the end. */
  async promote(name: string, stage: string, freight: string) {
    const owner = this.backend.as(GROUPS[name][0]);
    const { id } = await this.pipeline(name);
    const { promotion } = await owner.createPromotion(id, { stage, freight });
    return this.ended(promotion!.id);
  }

  /** Waits for the end of a promotion. */
  ended(id: string) {
    return until(async () => {
      const current = await this.backend.serviceClient.getPromotion(id);
      return hasPromotionEnded(current) && current;
    }, 60_000);
  }

  /** The commits of all branches and tags, to show that nothing was pushed. */
  refs(): Promise<string> {
    return this.github.repo.git('for-each-ref');
  }

  #startBackend(promotions: Yaml, options: CompanyOptions) {
    const { automatic, components, permissions = 'on', roles } = options;
    const { cloneUrl, grant: forge } = this.github;
    for (const entry of promotions.grants.flatMap(
      (grant: Yaml) => grant.repositories,
    )) {
      entry.allowLoopback = true;
      entry.credentials =
        entry.url === cloneUrl ? forge.credentials : undefined;
    }
    // The company has no cluster, so its stages only commit.
    const policies = promotions.policies
      ?.filter((policy: Yaml) => automatic || !policy.autoPromotion)
      .map((policy: Yaml) =>
        policy.autoPromotion
          ? { ...policy, allowUnwatchedUpstream: true }
          : policy,
      );
    const connection = { directory: this.#databases };
    const config = {
      integrations: { github: [this.github.integration] },
      backend: { database: { client: 'better-sqlite3', connection } },
      permission: {
        enabled: permissions === 'on',
        promotions: {
          admins: ['group:default/platform'],
          releaseManagers: ['group:default/release'],
          ...roles,
        },
      },
      promotions: {
        ...promotions,
        policies,
        limits: { drain: '1s' },
        git: { pullRequests: { interval: '1s' } },
      },
    };
    return startBackend({
      features: [
        gitModule,
        githubModule,
        ociModule,
        ...(permissions === 'on'
          ? [permissionPlugin, options.policy ?? policyModule]
          : []),
        databaseServiceFactory,
        actingAuth,
        permissionsServiceFactory,
        permissionsRegistryServiceFactory,
        provideService(coreServices.userInfo, userInfo),
        provideService(coreServices.logger, this.logger),
        provideService(notificationService, {
          send: async sent => void this.notifications.push(sent),
        }),
        provideService(
          coreServices.urlReader,
          documentReader(this.#documents, documentUrl),
        ),
      ],
      entities: [
        ...(components?.(this) ?? COMPONENTS.map(name => component(name))),
        ...groups(),
      ],
      config: JSON.parse(JSON.stringify(config)),
    });
  }

  #own<S extends { stop(): Promise<void> }>(system: S): S {
    this.#started.push(system);
    return system;
  }
}

/** Starts a company for the tests of the enclosing `describe`. */
export function useCompany(options: CompanyOptions): Company {
  const company = new Company();
  beforeAll(() => company.start(options));
  afterAll(() => company.stop());
  return company;
}
