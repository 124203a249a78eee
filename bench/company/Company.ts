import { Application } from '@promotions/testkit/kubernetes';
import {
  PipelineSummary,
  PromotionsClient,
} from '@promotions/backstage-plugin-promotions-common';
import { Repositories } from '@promotions/testkit/git';
import { freePorts } from '@promotions/testkit/net';
import { ImageRepository, startRegistry } from '@promotions/testkit/registry';
import { execFileSync } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { createPostgresServer } from '../engine/databases';
import { ApplicationReconciler } from './ApplicationReconciler';
import type { commands as backendCommands } from './backendProcess';
import { Branch } from './Branch';
import { Child } from './Child';
import { Cluster } from './Cluster';
import { NotifyingReconciler } from './NotifyingReconciler';
import { issueTokens } from './identity';
import { GitCounter } from './processes';
import {
  catalogConfig,
  componentNames,
  gitOpsUrl,
  Mode,
  PERMISSION_CONFIG,
  promotionsConfig,
  sourceFiles,
  WEBHOOK_SECRET,
} from './recipe';
import type { commands as serverCommands } from './serversProcess';
import { SimulatedArgoCd } from './SimulatedArgoCd';
import { fetchWithRetry, within } from './wait';

/** The settings that the data of a snapshot depends on. */
interface Settings {
  host: string;
  password: string;
  applications: Array<[name: string, Application]>;
}

const POLL_TASK = 'poll-desired-state';
const START_SECONDS = 120;
const POLL_SECONDS = 600;
const SERVICE_TOKEN = randomUUID();

/** Preserves the owner, which PostgreSQL checks. */
const copy = (from: string, to: string) => execFileSync('cp', ['-a', from, to]);

/** The database, git server, registry, cluster and backend of a company, each in its own process. */
export class Company {
  readonly components: string[];
  readonly directory = fs.mkdtempSync(
    path.join(os.tmpdir(), 'promotions-company-'),
  );
  readonly repositories = new Repositories(path.join(this.directory, 'git'));
  readonly branch = new Branch(this.repositories);
  readonly gitProcesses = new GitCounter(this.directory);
  readonly tokens = issueTokens();
  readonly client = this.#clientWith(this.tokens.developer);
  readonly approver = this.#clientWith(this.tokens.approver);
  readonly servers = new Child<typeof serverCommands>(
    'serversProcess',
    this.directory,
  );
  /** Pipeline IDs by component. */
  readonly pipelines = new Map<string, string>();
  host!: string;
  url!: string;
  backend!: Child<typeof backendCommands>;
  postgres!: Awaited<ReturnType<typeof createPostgresServer>>;
  #registry!: Awaited<ReturnType<typeof startRegistry>>;
  #cluster?: Cluster;
  #applications = new Map<string, Application>();

  private constructor(
    size: number,
    readonly mode: Mode,
  ) {
    this.components = componentNames(size);
    process.on('exit', code => {
      const log = path.join(this.directory, 'backendProcess.log');
      if (code !== 0 && fs.existsSync(log)) {
        console.error(
          `End of the backend's log:\n${fs
            .readFileSync(log, 'utf8')
            .slice(-3_000)}`,
        );
      }
      fs.rmSync(this.directory, {
        recursive: true,
        force: true,
        maxRetries: 10,
      });
    });
  }

  /** Starts everything but the backend, empty or from a copy of a snapshot. */
  static async start(
    size: number,
    mode: Mode,
    snapshot?: string,
  ): Promise<Company> {
    const company = new Company(size, mode);
    const [serversPort, backendPort] = await freePorts(2);
    company.host = `127.0.0.1:${serversPort}`;
    company.url = `http://127.0.0.1:${backendPort}`;
    company.postgres = await createPostgresServer();
    if (snapshot) {
      company.#restore(snapshot);
    }
    await company.postgres.start();
    company.#registry = await startRegistry(company.#dataFolders.registry);
    await company.servers.call('start', {
      root: company.repositories.root,
      host: company.host,
      registryUrl: company.#registry.url,
      keySet: company.tokens.keySet,
      users: company.tokens.users,
    });
    await company.servers.call('setFiles', [
      ...sourceFiles(company.host, company.components, mode),
    ]);
    company.#cluster = mode === 'watched' ? await Cluster.start() : undefined;
    await company.#cluster?.installArgoCd();
    return company;
  }

  async startBackend(options: {
    promotions: boolean;
    /** Replaces keys of the configuration under `promotions`. */
    overrides?: object;
    nodeFlags?: string[];
  }): Promise<void> {
    const { host, url, directory } = this;
    const config = path.join(directory, 'config.json');
    fs.writeFileSync(
      config,
      JSON.stringify({
        app: { title: 'Bench', baseUrl: url },
        backend: {
          baseUrl: url,
          listen: { host: '127.0.0.1', port: Number(new URL(url).port) },
          database: { client: 'pg', connection: this.postgres.address },
          reading: { allow: [{ host }] },
          auth: {
            externalAccess: [
              {
                type: 'static',
                options: { token: SERVICE_TOKEN, subject: 'bench' },
              },
            ],
          },
        },
        discovery: {
          endpoints: [{ target: `http://${host}/auth`, plugins: ['auth'] }],
        },
        catalog: catalogConfig(host),
        kubernetes: this.#cluster?.config,
        permission: PERMISSION_CONFIG,
        promotions: {
          kubernetes: this.#cluster?.promotionsConfig,
          workingDirectory: path.join(directory, 'work'),
          ...promotionsConfig(host, this.mode),
          ...options.overrides,
        },
      }),
    );
    this.backend = new Child('backendProcess', directory, {
      args: ['--config', config],
      nodeFlags: options.nodeFlags,
      env: {
        NODE_ENV: 'production',
        LOG_LEVEL: 'warn',
        PATH: this.gitProcesses.path,
      },
    });
    await this.backend.call('start', {
      promotions: options.promotions,
      kubernetes: this.#cluster !== undefined,
    });
    // Plugins can refuse each other's tokens until they have loaded the keys.
    const route = options.promotions
      ? 'promotions/pipelines'
      : 'catalog/entities';
    const headers = { authorization: `Bearer ${this.tokens.developer}` };
    await within(
      START_SECONDS,
      async () =>
        (await fetchWithRetry(`${url}/api/${route}?limit=1`, { headers })).ok,
    );
  }

  async stopBackend(): Promise<void> {
    await this.backend.call('stop');
    await this.backend.stop();
  }

  /** Lists all pipelines, and fills `pipelines`. */
  async findPipelines(): Promise<PipelineSummary[]> {
    const found: PipelineSummary[] = [];
    let cursor: string | undefined;
    do {
      const page = await this.client.listPipelines({ limit: 100, cursor });
      found.push(...page.items);
      cursor = page.nextCursor;
    } while (cursor);
    found.forEach(({ name, id }) => this.pipelines.set(name, id));
    return found;
  }

  /** See `SimulatedArgoCd.start` for the option. */
  async startArgoCd(options: { onlyChanged?: boolean } = {}) {
    const { branch, host, url } = this;
    await branch.follow();
    const reconciler = this.#cluster
      ? new ApplicationReconciler(
          this.#cluster,
          branch,
          gitOpsUrl(host),
          this.#applications,
        )
      : new NotifyingReconciler(`${url}/api/promotions`, branch);
    const argoCd = new SimulatedArgoCd(reconciler, branch, this.components);
    await argoCd.start(options.onlyChanged);
    return argoCd;
  }

  /** Runs the periodic poll of the GitOps repository now, and waits until it has ended. */
  async pollRepository(): Promise<void> {
    const call = (route: string, method?: string) =>
      fetchWithRetry(
        `${this.url}/api/promotions/.backstage/scheduler/v1/tasks${route}`,
        { method, headers: { authorization: `Bearer ${SERVICE_TOKEN}` } },
      );
    const state = async () => {
      const { tasks } = await (await call('')).json();
      return tasks.find(
        ({ taskId }: { taskId: string }) => taskId === POLL_TASK,
      ).taskState;
    };
    const trigger = async () =>
      (await call(`/${POLL_TASK}/trigger`, 'POST')).ok;
    const { lastRunEndedAt } = await state();
    const hasEnded = async () => {
      const now = await state();
      return (
        now.status === 'idle' &&
        now.lastRunEndedAt !== lastRunEndedAt &&
        Date.parse(now.startsAt) > Date.now()
      );
    };
    // A poll that is running refuses the trigger.
    if (!(
      (await within(POLL_SECONDS, trigger)) &&
      (await within(POLL_SECONDS, hasEnded))
    )) {
      throw new Error('The poll of the repository did not end in time.');
    }
  }

  /** Bypasses the proxy, so that pushes are not counted. */
  images(component: string): ImageRepository {
    return new ImageRepository(`${this.#registry.url}/v2/acme/${component}`);
  }

  async sendRegistryWebhook(component: string): Promise<void> {
    const response = await fetchWithRetry(
      `${this.url}/api/promotions/registries/webhook`,
      {
        method: 'POST',
        headers: {
          authorization: `Bearer ${WEBHOOK_SECRET}`,
          'content-type': 'application/json',
        },
        body: JSON.stringify({ repository: `acme/${component}` }),
      },
    );
    const body = await response.text();
    if (!response.ok) {
      throw new Error(`The webhook returned ${response.status}: ${body}`);
    }
  }

  /** Stops the servers, and saves their data if a snapshot is named. */
  async stop(snapshot?: string): Promise<void> {
    await this.branch.stop();
    await this.backend?.stop();
    await this.servers.stop();
    await this.#registry.stop();
    await this.#cluster?.stop();
    if (snapshot) {
      await this.postgres.stop('SIGINT');
      this.#save(snapshot);
    }
    await this.postgres.remove();
  }

  #clientWith(token: string): PromotionsClient {
    const getBaseUrl = async () => `${this.url}/api/promotions`;
    return new PromotionsClient({
      discoveryApi: { getBaseUrl },
      fetchApi: { fetch: fetchWithRetry },
      token,
    });
  }

  get #dataFolders() {
    return {
      database: path.join(this.postgres.directory, 'data'),
      git: this.repositories.root,
      registry: path.join(this.directory, 'registry'),
    };
  }

  #save(snapshot: string): void {
    const draft = `${snapshot}.draft`;
    fs.rmSync(draft, { recursive: true, force: true });
    fs.mkdirSync(draft, { recursive: true });
    for (const [name, folder] of Object.entries(this.#dataFolders)) {
      copy(folder, path.join(draft, name));
    }
    const { password } = this.postgres.address;
    const settings: Settings = {
      host: this.host,
      password,
      applications: [...this.#applications],
    };
    fs.writeFileSync(
      path.join(draft, 'settings.json'),
      JSON.stringify(settings),
    );
    fs.renameSync(draft, snapshot);
  }

  #restore(snapshot: string): void {
    for (const [name, folder] of Object.entries(this.#dataFolders)) {
      fs.rmSync(folder, { recursive: true, force: true });
      copy(path.join(snapshot, name), folder);
    }
    const { host, password, applications }: Settings = JSON.parse(
      fs.readFileSync(path.join(snapshot, 'settings.json'), 'utf8'),
    );
    this.host = host;
    this.#applications = new Map(applications);
    this.postgres.address.password = password;
  }
}
