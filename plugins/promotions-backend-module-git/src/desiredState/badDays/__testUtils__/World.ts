import { notificationService } from '@backstage/plugin-notifications-node';
import { provideService } from '@promotions/testkit/backend';
import { TestDatabase, TestDatabases } from '@promotions/testkit/databases';
import { until } from '@promotions/testkit/engine';
import { openStore } from '@promotions/testkit/fixtures';
import { BareRemote } from '@promotions/testkit/git';
import {
  PipelineDriver,
  pushingStage,
  startOnBranch,
  valuesStage,
} from '../../../__testUtils__/SharedBranch';

export const STAGES = ['staging', 'prod'] as const;
export type StageName = (typeof STAGES)[number];

export interface Setup {
  /** Whether the steps write whole files, so that no step names the field. */
  rendered: boolean;
  autoRollback: boolean;
}

const TAG = /(?<=acme\/shop:|tag: "?)[\w.-]+/;

export const fileOf = (stage: string) => `shop/${stage}.yaml`;
export const tagIn = (text: string) => TAG.exec(text)![0];
export const withTag = (text: string, tag: string) => text.replace(TAG, tag);

/**
 * A real backend and a real repository, to which the pipelines of two teams
 * write. The cluster is simulated: the test sends its reports.
 */
export class World {
  shop!: PipelineDriver;
  billing!: PipelineDriver;
  /** The stages of `shop` that another tool deploys. */
  readonly external = new Set<StageName>();
  readonly #externalSince = new Map<StageName, string>();
  #running!: Awaited<ReturnType<typeof startOnBranch>>;
  #database!: TestDatabase;
  #store!: Awaited<ReturnType<typeof openStore>>;

  private constructor(
    readonly remote: BareRemote,
    /** Run one at a time, each when the server receives a push. */
    readonly beforePush: Array<() => Promise<void>>,
    private readonly databases: TestDatabases,
    readonly setup: Setup,
  ) {}

  static async start(databases: TestDatabases, setup: Setup): Promise<World> {
    const paths = [...STAGES.map(fileOf), 'billing/live.yaml'];
    const beforePush: Array<() => Promise<void>> = [];
    const onPush = async (moment: string) =>
      moment === 'before' ? beforePush.shift()?.() : undefined;
    const remote = await BareRemote.start(
      { onPush },
      Object.fromEntries(paths.map(path => [path, contents(setup, '0.1.0')])),
    );
    const world = new World(remote, beforePush, databases, setup);
    await world.#start(await databases.create());
    return world;
  }

  async stop(): Promise<void> {
    await this.#running.backend.stop();
    await this.remote.stop();
  }

  /** Waits until the backend has nothing left to do. */
  async settle(): Promise<void> {
    const isIdle = async () => {
      const lag = await this.#store.readLag(new Date());
      const running = await this.#database
        .knex('promotions')
        .whereNull('finished_at');
      return lag.duePipelines + lag.pendingEvents + running.length === 0;
    };
    // The two reads are not atomic, and each kind of work can cause the other.
    await until(async () => (await isIdle()) && isIdle());
  }

  async poll(): Promise<void> {
    await this.#running.poll();
    await this.settle();
  }

  /** Copies the database, which must be idle. */
  async backUp(): Promise<TestDatabase> {
    const { knex } = this.#database;
    const backup = await this.databases.create();
    await backup.knex.raw('pragma foreign_keys = off');
    for (const table of await knex('sqlite_master')
      .where({ type: 'table' })
      .pluck('name')) {
      await backup.knex(table).delete();
      await backup.knex.batchInsert(table, await knex(table), 20);
    }
    await backup.knex.raw('pragma foreign_keys = on');
    return backup;
  }

  /** Restores a backup, and forgets to pause automation. */
  async restore(backup: TestDatabase): Promise<void> {
    await this.#running.backend.stop();
    await this.#start(backup);
  }

  /** Restarts with the records of a release that did not read the desired state. */
  async upgrade(): Promise<void> {
    const { knex } = this.#database;
    await this.#running.backend.stop();
    await knex('promotion_steps').update({ version_fields: null });
    await knex('desired_states').delete();
    await this.#start(this.#database);
  }

  /** Edits the document of `shop`, to hand a stage to another tool or take it over. */
  async setExternal(name: StageName, isExternal: boolean): Promise<void> {
    const { documents, backend } = this.#running;
    if (!this.external.has(name)) {
      this.#externalSince.set(name, new Date().toISOString());
    }
    this.external[isExternal ? 'add' : 'delete'](name);
    const document = JSON.parse(documents.shop);
    document.spec.stages = STAGES.map(it => this.#declare(it));
    documents.shop = JSON.stringify(document);
    await backend.client.refreshPipeline(this.shop.id);
  }

  /** Lists the kinds of the alarms that a stage has raised since it became external. */
  async listAlarms(stage: StageName): Promise<string[]> {
    const alarms = await this.#store.listAlarms(this.shop.id);
    return alarms
      .filter(
        it => it.stage === stage && it.at >= this.#externalSince.get(stage)!,
      )
      .map(it => `${it.notification.payload.topic}`);
  }

  /** Waits until all notifications have been sent. */
  async drainOutbox(): Promise<void> {
    const { knex } = this.#database;
    await until(
      async () => !(await knex('outbox').where({ is_quiet: false }).first()),
    );
  }

  #declare(name: string) {
    const { remote, setup } = this;
    const extra = { targets: [{ name: 'eu' }] };
    const path = '${{ pipeline.name }}/${{ stage.name }}.yaml';
    if (this.external.has(name as StageName)) {
      const update = { path, set: { 'image.tag': '${{ freight.version }}' } };
      const promotion = {
        strategy: 'external',
        repository: remote.url,
        update,
      };
      return { name, ...extra, promotion };
    }
    const content = contents(setup, '${{ freight.version }}');
    const write = { uses: 'file-write', with: { path, content } };
    return setup.rendered
      ? pushingStage(remote.url, name, [write], extra)
      : valuesStage(remote.url, name, extra);
  }

  async #start(database: TestDatabase) {
    const { remote, setup } = this;
    const stage = (name: string) => this.#declare(name);
    this.#database = database;
    this.#store = await openStore(database.knex);
    this.#running = await startOnBranch(remote, {
      database: database.database,
      features: [provideService(notificationService, { async send() {} })],
      pipelines: { shop: STAGES.map(stage), billing: [stage('live')] },
      policies: [
        {
          name: 'auto',
          stages: STAGES,
          autoPromotion: true,
          autoRollback: setup.autoRollback,
          rollbackGracePeriod: '0s',
        },
      ],
    });
    this.shop = this.#running.pipeline('shop');
    this.billing = this.#running.pipeline('billing');
  }
}

function contents({ rendered }: Setup, tag: string): string {
  const image = rendered ? `image: acme/shop:${tag}` : `image:\n  tag: ${tag}`;
  return `replicas: 1\nport: 80\nregion: eu\n${image}\n`;
}
