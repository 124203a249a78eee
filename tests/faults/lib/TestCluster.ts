import { GitServer } from '@promotions/testkit/git';
import type { TestGithub } from '@promotions/testkit/github';
import { randomBytes } from 'node:crypto';
import fs from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import knexFactory, { Knex } from 'knex';
import { freePorts } from '@promotions/testkit/net';
import type { FaultPlan } from '../replica/FaultPoints';
import { Client } from './Client';
import { replicaConfig } from './config';
import { entitiesFile, pipelineDocument } from './documents';
import { EffectsServer } from './EffectsServer';
import { Guard } from './Guard';
import { Proxy } from './Proxy';
import { Replica } from './Replica';
import { TracedRun } from './TracedRun';
import { readLog, seed } from './repository';
import { until } from './until';

/** The test kit's PostgreSQL server. */
export interface PostgresServer {
  address: { host: string; port: number; user: string; password: string };
  /** Directory with all of its files. */
  directory: string;
  child?: { pid?: number };
  start(): Promise<PostgresServer['address']>;
  stop(signal?: NodeJS.Signals): Promise<void>;
  remove(): Promise<void>;
}

const POSTGRES = require.resolve('@promotions/testkit/postgres');

export interface TestClusterOptions {
  name: string;
  /** Number of pipelines. */
  pipelines: number;
  leaseMs: number;
  /** Directory for logs. */
  results: string;
  /** Folder of an earlier release that both replicas start with. */
  release?: string;
  /** See `ReplicaOptions`. */
  cacheShare?: number;
  /** A second git host that the replicas may use. The caller stops it. */
  github?: TestGithub;
}

/** Settings of a case that differ from those of its cluster. */
export interface Overrides {
  leaseMs?: number;
  /** Clock error of each replica. */
  clockOffsetsMs?: number[];
  /** Interval at which documents are read. */
  refreshMs?: number;
}

const REPOSITORY = 'deploy';

/**
 * Time after which pg-boss frees the jobs of a silent replica. It is scaled
 * down with the lease, but stays at twice the plugin's heartbeat interval.
 */
const JOB_TIMEOUT_SECONDS = 6;

const guard = new Guard();

/**
 * Two backend replicas and their dependencies: a database behind one proxy per
 * replica, a git server, and a server that records effects. Several clusters
 * run in parallel, isolated from each other.
 */
export class TestCluster {
  readonly pipelines: string[] = [];
  readonly #token = randomBytes(16).toString('hex');
  readonly #secret = randomBytes(16).toString('hex');
  #run?: TracedRun;
  #client?: Client;
  #overrides: Overrides = {};
  #runs = 0;
  #pipelineIndex = 0;

  private constructor(
    readonly options: TestClusterOptions,
    readonly directory: string,
    readonly postgres: PostgresServer,
    readonly effects: EffectsServer,
    readonly git: GitServer,
    readonly replicas: Replica[],
    readonly proxies: Proxy[],
    /** A direct connection for assertions, which bypasses the proxies. */
    readonly database: Knex,
  ) {}

  static async start(options: TestClusterOptions): Promise<TestCluster> {
    const directory = await fs.mkdtemp(
      path.join(os.tmpdir(), 'promotions-faults-'),
    );
    guard.register(directory);
    const { PostgresServer } = await import(POSTGRES);
    const postgres: PostgresServer = new PostgresServer({
      // Commits must survive when the server is killed.
      synchronous_commit: 'on',
    });
    const address = await postgres.start();
    guard.register(postgres.directory, postgres.child?.pid);
    const effects = await EffectsServer.start();
    const replicas: Replica[] = [];
    const git = new GitServer({
      root: path.join(directory, 'git'),
      onPush: async moment => {
        if (moment === 'after') {
          replicas.forEach(replica => replica.send({ kind: 'pushArrived' }));
          await new Promise(resolve => setTimeout(resolve, 30));
        }
      },
    });
    await git.start();
    const ports = await freePorts(2);
    const proxies = await Promise.all(ports.map(() => Proxy.start(address)));
    const database = knexFactory({
      client: 'pg',
      connection: { ...address, database: 'postgres' },
      searchPath: ['promotions'],
      pool: { min: 0, max: 4, idleTimeoutMillis: 500 },
    });
    const cluster = new TestCluster(
      options,
      directory,
      postgres,
      effects,
      git,
      replicas,
      proxies,
      database,
    );
    await cluster.#prepare(ports);
    return cluster;
  }

  async stop(): Promise<void> {
    await Promise.all(this.replicas.map(replica => replica.kill()));
    await this.database.destroy();
    await Promise.all(this.proxies.map(proxy => proxy.stop()));
    await this.effects.stop();
    await this.git.stop();
    await this.postgres.remove();
    await fs.rm(this.directory, {
      recursive: true,
      force: true,
      maxRetries: 5,
    });
  }

  /**
   * The client of the current run, which sticks to the replica that responds.
   */
  client(): Client {
    return (this.#client ??= this.clientOf(...this.replicas));
  }

  clientOf(...replicas: Replica[]): Client {
    const urls = replicas.map(({ url }) => url);
    return new Client(urls, this.#token, this.#secret);
  }

  /** Makes both replicas run with these settings. Restarts them only if needed. */
  async ensureRunning(overrides: Overrides = {}): Promise<void> {
    if (!isDeepStrictEqual(overrides, this.#overrides)) {
      this.#overrides = overrides;
      await Promise.all(this.replicas.map(replica => replica.kill()));
      await this.#configure();
    }
    for (const replica of this.replicas) {
      replica.signal('SIGCONT');
      if (!replica.isAlive) {
        replica.start();
      }
    }
    await Promise.all(this.replicas.map(replica => replica.ready()));
  }

  /** Starts a run. Everything that follows is traced. */
  async arm(armed: Omit<FaultPlan, 'directory'> = {}): Promise<TracedRun> {
    this.#runs += 1;
    // Each run starts at the first replica, which the scenarios disturb.
    this.#client = undefined;
    const directory = path.join(this.directory, `run-${this.#runs}`);
    await fs.mkdir(directory);
    await Promise.all(
      this.replicas.map(replica => replica.arm({ ...armed, directory })),
    );
    this.#run = new TracedRun(
      this.replicas.map(({ name }) => name),
      directory,
    );
    return this.#run;
  }

  /**
   * Writes the trace of the last run to the results directory, and returns its
   * path.
   */
  async saveTrace(name: string): Promise<string> {
    const file = path.join(
      this.options.results,
      `${name.replace(/\W+/g, '-').slice(0, 100)}.txt`,
    );
    await this.#run?.writeTo(file);
    return file;
  }

  /** Returns the pipelines round-robin. */
  nextPipeline(): string {
    this.#pipelineIndex += 1;
    return this.pipelines[this.#pipelineIndex % this.pipelines.length];
  }

  /** Restarts the database. The default signal simulates a crash. */
  async restartDatabase(signal: NodeJS.Signals = 'SIGQUIT'): Promise<void> {
    await this.postgres.stop(signal);
    await this.postgres.start();
    guard.register(this.postgres.directory, this.postgres.child?.pid);
  }

  /** Deletes the replicas' working directories, to simulate a lost disk. */
  async wipe(): Promise<void> {
    for (const { options } of this.replicas) {
      await fs.rm(options.workDir, {
        recursive: true,
        force: true,
        maxRetries: 5,
      });
    }
  }

  /** The folder of the bare repository that all pipelines push to. */
  get repository(): string {
    return this.git.repositories.directory(REPOSITORY);
  }

  get repositoryUrl(): string {
    return this.git.cloneUrl(REPOSITORY);
  }

  /** The git log of the repository's branch. */
  gitLog(format: string): Promise<string[]> {
    return readLog(this.repository, format);
  }

  async #prepare(ports: number[]) {
    const { options, effects, directory } = this;
    for (let n = 0; n < options.pipelines; n++) {
      this.pipelines.push(`app-${n}`);
    }
    const repository = this.repositoryUrl;
    for (const name of this.pipelines) {
      effects.documents.set(
        `${name}.json`,
        JSON.stringify(
          pipelineDocument({ name, effectsHost: effects.host, repository }),
        ),
      );
    }
    await fs.writeFile(
      this.#entities,
      entitiesFile(this.pipelines, effects.host),
    );
    await this.git.repositories.create(REPOSITORY, bare =>
      seed(bare, path.join(directory, 'seed'), this.pipelines),
    );
    for (const [n, name] of ['a', 'b'].entries()) {
      this.replicas.push(
        new Replica({
          name,
          port: ports[n],
          config: path.join(directory, `${name}.json`),
          workDir: path.join(directory, `work-${name}`),
          logFile: path.join(options.results, `${options.name}-${name}.log`),
          effectsHost: effects.host,
          cacheShare: options.cacheShare,
          hasGithub: options.github !== undefined,
        }),
      );
    }
    for (const replica of this.replicas) {
      replica.release = options.release;
    }
    await this.#configure();
    // Let one replica create the tables. Concurrent migrations are not under
    // test here.
    this.replicas[0].start();
    await this.replicas[0].ready();
    // pg-boss's API accepts no less than 10 seconds.
    await this.database('promotions_queue.queue').update({
      heartbeat_seconds: JOB_TIMEOUT_SECONDS,
    });
    this.replicas[1].start();
    await this.replicas[1].ready();
    await this.#readDocuments();
  }

  get #entities(): string {
    return path.join(this.directory, 'entities.yaml');
  }

  async #configure() {
    const { leaseMs, refreshMs, clockOffsetsMs = [] } = this.#overrides;
    for (const [n, replica] of this.replicas.entries()) {
      const { port, workDir, config } = replica.options;
      const content = replicaConfig({
        port,
        database: { ...this.postgres.address, port: this.proxies[n].port },
        workDir,
        entitiesFile: this.#entities,
        effectsHost: this.effects.host,
        gitUrl: this.git.baseUrl,
        github: this.options.github,
        token: this.#token,
        senderSecret: this.#secret,
        leaseMs: leaseMs ?? this.options.leaseMs,
        refreshMs,
      });
      replica.clockOffsetMs = clockOffsetsMs[n] ?? 0;
      await fs.writeFile(config, JSON.stringify(content, null, 2));
    }
  }

  async #readDocuments() {
    const client = this.client();
    const total = this.pipelines.length;
    await until(
      'the catalog to have all entities',
      async () => {
        const { body } = await client.call(
          '/catalog/entities/by-query?filter=kind=component&limit=0',
        );
        return body?.totalItems === total;
      },
      60_000,
    );
    await until(
      'the documents to be read',
      async () => {
        if ((await this.database('pipelines').pluck('id')).length === total) {
          return true;
        }
        await client.call(
          '/promotions/.backstage/scheduler/v1/tasks/read-documents/trigger',
          { method: 'POST' },
        );
        return false;
      },
      60_000,
    );
  }
}
