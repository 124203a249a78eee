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

  async #start(database: TestDatabase) {
    const { remote, setup } = this;
    const extra = { targets: [{ name: 'eu' }] };
    const content = contents(setup, '${{ freight.version }}');
    const stage = (name: string) => {
      const path = '${{ pipeline.name }}/${{ stage.name }}.yaml';
      const write = { uses: 'file-write', with: { path, content } };
      return setup.rendered
        ? pushingStage(remote.url, name, [write], extra)
        : valuesStage(remote.url, name, extra);
    };
    this.#database = database;
    this.#store = await openStore(database.knex);
    this.#running = await startOnBranch(remote, {
      database: database.database,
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
