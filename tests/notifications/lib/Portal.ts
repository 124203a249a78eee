import {
  coreServices,
  createBackendModule,
} from '@backstage/backend-plugin-api';
import { mockCredentials } from '@backstage/backend-test-utils';
import { Entity } from '@backstage/catalog-model';
import notificationsPlugin from '@backstage/plugin-notifications-backend';
import gitModule from '@promotions/backstage-plugin-promotions-backend-module-git';
import {
  documentReader,
  documentUrlOf,
  pipelineComponent,
  provideService,
  RunningBackend,
  startBackend,
} from '@promotions/testkit/backend';
import { until } from '@promotions/testkit/engine';
import { TestChanges, writeChanges } from '@promotions/testkit/fixtures';
import { BareRemote } from '@promotions/testkit/git';
import { stringify } from 'yaml';
import {
  readHealth,
  Store,
} from '@promotions/backstage-plugin-promotions-backend/internal';
import { Case, GROUPS, USERS } from './Case';

export const SENDER = { name: 'cluster', secret: 'the-secret-of-the-cluster' };

export const componentOf = (index: number) => `shop-${index}`;

export interface Received {
  user: string;
  kind: string;
  title: string;
  description: string;
  link: string;
}

/** One backend with Backstage's notifications plugin, for all cases. */
export class Portal {
  readonly originals: Record<string, string> = {};
  /** The documents by component. An error is an outage of their host. */
  readonly documents = new Map<string, string | Error>();
  remote!: BareRemote;
  backend!: RunningBackend;
  #store!: Store;
  readonly #seen = new Set<string>();

  async start(cases: Case[]) {
    const names = cases.map((_, index) => componentOf(index));
    this.remote = await BareRemote.start(
      {},
      Object.fromEntries(names.map(name => [`${name}.yaml`, 'tag: none\n'])),
    );
    names.forEach((name, index) => {
      this.originals[name] = documentOf(name, cases[index], this.remote.url);
      this.documents.set(name, this.originals[name]);
    });
    const repositories = [
      { url: this.remote.url, paths: ['**'], allowLoopback: true },
    ];
    this.backend = await startBackend({
      features: [
        gitModule,
        notificationsPlugin,
        this.#reader(),
        this.#storeModule(),
      ],
      entities: [...names.map(component), ...people()],
      config: {
        promotions: {
          senders: [{ name: SENDER.name, secrets: [SENDER.secret] }],
          grants: [{ name: 'all', repositories }],
          environments: [
            { name: 'production' },
            { name: 'owned', owners: ['group:default/release'] },
          ],
          contacts: { override: ['user:uma'] },
          policies: cases.flatMap(({ policy }, index) =>
            policy
              ? {
                  name: names[index],
                  entities: { 'metadata.name': names[index] },
                  stages: ['prod'],
                  ...policy,
                }
              : [],
          ),
        },
      },
    });
  }

  async stop() {
    await this.backend?.stop();
    await this.remote?.stop();
  }

  /** Waits until all events are processed and the outbox is empty. */
  untilIdle() {
    return until(async () => {
      // The API caches the health, so it can predate the last change.
      const { queues } = await readHealth(this.#store, new Date());
      return queues.length > 0 && queues.every(({ waiting }) => !waiting);
    });
  }

  /** Stores records that a test cannot wait for, such as those of yesterday. */
  async write(pipelineId: string, changes: TestChanges) {
    await this.untilIdle();
    const { revision } = (await this.#store.readSnapshot(pipelineId))!;
    const now = new Date();
    await writeChanges(this.#store, pipelineId, revision, changes, now);
  }

  /** Calls the notifications plugin as a user. */
  async call(user: string, path: string, body?: object) {
    const url = `${this.backend.baseUrl}/api/notifications${path}`;
    const response = await fetch(url, {
      method: body ? 'POST' : 'GET',
      body: JSON.stringify(body),
      headers: {
        authorization: mockCredentials.user.header(`user:default/${user}`),
        'content-type': 'application/json',
      },
    });
    return response.json();
  }

  /** Returns what the users received about a component since the last call. */
  async takeNew(name: string): Promise<Received[]> {
    const received: Received[] = [];
    for (const user of USERS) {
      const { notifications } = await this.call(user, `?search=${name}:`);
      for (const { id, updated, payload } of notifications) {
        // A notification replaces an earlier one of its scope, and keeps the ID.
        const key = JSON.stringify([id, updated, payload]);
        if (!this.#seen.has(key)) {
          this.#seen.add(key);
          const { topic: kind, title, description, link } = payload;
          received.push({ user, kind, title, description, link });
        }
      }
    }
    return received;
  }

  #storeModule() {
    return createBackendModule({
      pluginId: 'promotions',
      moduleId: 'store',
      register: env =>
        env.registerInit({
          deps: { database: coreServices.database },
          init: async ({ database }) => {
            this.#store = await Store.create({ database });
          },
        }),
    });
  }

  #reader() {
    return provideService(coreServices.urlReader, {
      ...documentReader({}),
      readUrl: async url => {
        const [name = '', document] =
          [...this.documents].find(([key]) => documentUrlOf(key) === url) ?? [];
        if (document instanceof Error) {
          throw document;
        }
        const found = document === undefined ? {} : { [name]: document };
        return documentReader(found).readUrl(url);
      },
    });
  }
}

function documentOf(name: string, of: Case, url: string): string {
  const steps = of.git
    ? [
        { uses: 'git-clone', with: { url } },
        {
          uses: 'yaml-update',
          with: {
            path: `${name}.yaml`,
            set: { tag: '${{ freight.version }}' },
          },
        },
        { uses: 'git-commit', with: { message: 'Promote' } },
        { uses: 'git-push' },
      ]
    : [{ uses: 'compose-output' }];
  const prod = {
    name: 'prod',
    targets: [{ name: 'eu' }],
    promotion: { steps },
    ...of.stage,
  };
  return stringify({
    apiVersion: 'promotions/v1alpha1',
    kind: 'Pipeline',
    metadata: { name },
    spec: { stages: [prod, ...(of.laterStages ?? [])] },
  });
}

function component(name: string): Entity {
  return {
    ...pipelineComponent(name, documentUrlOf(name)),
    relations: [{ type: 'ownedBy', targetRef: 'group:default/team' }],
  };
}

function people(): Entity[] {
  const entity = (kind: string, name: string, type: string, to: string[]) => ({
    apiVersion: 'backstage.io/v1alpha1',
    kind,
    metadata: { name, namespace: 'default' },
    relations: to.map(targetRef => ({ type, targetRef })),
  });
  const groups = Object.entries(GROUPS);
  return [
    ...groups.map(([name, users]) =>
      entity(
        'Group',
        name,
        'hasMember',
        users.map(user => `user:default/${user}`),
      ),
    ),
    ...USERS.map(user =>
      entity(
        'User',
        user,
        'memberOf',
        groups
          .filter(([, users]) => users.includes(user))
          .map(([name]) => `group:default/${name}`),
      ),
    ),
  ];
}
