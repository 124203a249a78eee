import { mockServices } from '@backstage/backend-test-utils';
import { Gate, Pipeline } from '@promotions/backstage-plugin-promotions-common';
import { createMockOutbound } from '@promotions/backstage-plugin-promotions-node/testUtils';
import { TestDatabases } from '@promotions/testkit/databases';
import {
  aPolicy,
  createTestEngine,
  noSecrets,
  TestEngine,
} from '@promotions/testkit/engine';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { dueWork } from '../../../../queue/dueWork';
import { Random } from '../../../steps/__testUtils__/random';
import { createRegistry } from '../../../../engine/registry';
import { StepWorker } from '../../../worker/StepWorker';
import { Cluster } from './Cluster';
import { pipelineOf } from './document';
import { checkFindings, checkNotified } from './findings';
import { Referee } from './Referee';
import { simulatedSteps } from './steps';
import { GRACE_PERIOD, PROGRESS_DEADLINE, SECOND, Setup, Site } from './world';

const START = Date.parse('2026-01-10T12:00:00.000Z');
const MAX_ROUNDS = 30;

/**
 * Connects the real engine, store and step worker to a simulated world. Time is
 * simulated, and the engine runs only when the store says that work is due.
 */
export class Simulation {
  now = START;
  readonly sites: Site[];
  readonly gates = new Map<Site, Gate[]>();
  /** Freight ids; version 1 comes first. */
  readonly freight: string[] = [];
  readonly cluster = new Cluster(this);
  readonly referee = new Referee(this);
  /** Everything that happened, oldest first. */
  readonly history: Array<{ at: number; kind: string; detail: string }> = [];
  backend!: TestEngine;
  #worker!: StepWorker;
  #agenda: Array<{ at: number; run: () => Promise<void> }> = [];

  private constructor(readonly setup: Setup, readonly random: Random) {
    this.sites = ['dev', 'prod'].map(name => new Site(name, setup));
  }

  /** @throws an error with the history if the script violates an invariant */
  static async play(
    options: { databases: TestDatabases; setup: Setup; random?: Random },
    script: (simulation: Simulation) => Promise<void>,
  ): Promise<Simulation> {
    const { databases, setup, random = new Random(0) } = options;
    const simulation = new Simulation(setup, random);
    const workDirBase = await mkdtemp(join(tmpdir(), 'promotions-bad-day-'));
    // Ids sort by the system clock, and the store orders promotions by id.
    const clock = jest.spyOn(Date, 'now');
    clock.mockImplementation(() => simulation.now);
    try {
      await simulation.#start(databases, workDirBase);
      await script(simulation);
      return simulation;
    } catch (error) {
      throw new Error(`${error}\n${simulation.#describe()}`, { cause: error });
    } finally {
      clock.mockRestore();
      await simulation.backend?.knex.destroy();
      await rm(workDirBase, { recursive: true, force: true, maxRetries: 5 });
    }
  }

  get pipeline(): Pipeline {
    return pipelineOf(this.sites, this.gates, this.setup.monitoring);
  }

  site(name: string): Site {
    return this.sites.find(site => site.name === name)!;
  }

  idOf(version: number): string {
    return this.freight[version - 1];
  }

  versionOf(id: string): number {
    return this.freight.indexOf(id) + 1;
  }

  note(kind: string, detail = '') {
    this.history.push({ at: this.now, kind, detail });
  }

  schedule(at: number, run: () => Promise<void>) {
    this.#agenda = [...this.#agenda, { at, run }].sort((a, b) => a.at - b.at);
  }

  /** Lets time pass, and checks the invariants after everything that happens. */
  async wait(seconds: number) {
    const end = this.now + seconds * SECOND;
    const queue = dueWork(this.backend.store);
    for (;;) {
      await this.#runDueWork();
      const [event] = this.#agenda;
      const dueAt = await queue.nextDueAt(new Date(this.now));
      const next = Math.min(event?.at ?? end, dueAt ? Date.parse(dueAt) : end);
      this.now = Math.max(this.now + 1, Math.min(next, end));
      if (event && event.at <= this.now) {
        await this.#agenda.shift()!.run();
      } else if (this.now >= end) {
        break;
      }
    }
    await this.#runDueWork();
    this.referee.checkLiveness();
    await checkFindings(this);
    this.referee.assertNoViolation();
  }

  async #runDueWork() {
    const { store, engine } = this.backend;
    for (let round = 0; round < MAX_ROUNDS; round++) {
      this.referee.assertNoViolation();
      const due = await dueWork(store).due(new Date(this.now), 100);
      if (due.length === 0) {
        return;
      }
      // Ids are partly random, so their order would make runs differ.
      const named = await Promise.all(
        due.map(async ref => ({ ref, stage: await this.#stageOf(ref) })),
      );
      named.sort((a, b) => a.stage.localeCompare(b.stage));
      for (const { kind, id } of named.map(({ ref }) => ref)) {
        this.now += 1;
        await (kind === 'pipeline'
          ? engine.reconcile(id)
          : this.#worker.run({ kind, id }));
      }
    }
    throw new Error(`Work is still due after ${MAX_ROUNDS} rounds.`);
  }

  async #stageOf({ kind, id }: { kind: string; id: string }): Promise<string> {
    const task =
      kind === 'task' ? await this.backend.store.getTask(id) : undefined;
    const work = task?.task ?? this.referee.promotions.get(id);
    return `${work?.stage ?? ''} ${kind}`;
  }

  async #start(databases: TestDatabases, workDirBase: string) {
    const { automatic, monitoring, gracePeriod = GRACE_PERIOD } = this.setup;
    const now = () => new Date(this.now);
    this.backend = await createTestEngine(databases, {
      pipeline: this.pipeline,
      now,
      automatic,
      releases: {
        progressDeadline: PROGRESS_DEADLINE,
        healthGracePeriod: GRACE_PERIOD,
      },
      policies: [
        aPolicy('safe', {
          autoRollback: true,
          rollbackGracePeriod: gracePeriod,
        }),
      ],
      access: { written: (_, { snapshot }) => this.referee.observe(snapshot) },
    });
    const { store } = this.backend;
    const applyChanges = store.applyChanges.bind(store);
    store.applyChanges = async (...args) => {
      const result = await applyChanges(...args);
      await checkNotified(this, args[2].notifications ?? []);
      return result;
    };
    const registry = createRegistry();
    registry.addStepRunner(...simulatedSteps(this));
    this.#worker = new StepWorker({
      store: this.backend.store,
      engine: this.backend.engine,
      registry,
      outboundFor: () => createMockOutbound(),
      reachFor: () => ({
        repository: () => undefined,
        url: () => undefined,
        secret: () => undefined,
      }),
      secretsFor: noSecrets,
      now,
      logger: mockServices.logger.mock(),
      uiBaseUrl: 'http://localhost:3000',
      workDirBase,
      leaseMs: 600 * SECOND,
    });
    if (monitoring === 'polled') {
      await this.cluster.poll();
    }
  }

  /** Formats the history of the stage that caused the violation. */
  #describe(): string {
    const { culprit } = this.referee;
    const lines = this.history
      .filter(({ detail }) => !culprit || detail.startsWith(culprit.name))
      .slice(-45)
      .map(({ at, kind, detail }) => {
        const seconds = ((at - START) / SECOND).toFixed(1);
        return `${seconds.padStart(7)}s ${kind} ${detail}`;
      });
    return [JSON.stringify(this.setup), ...lines].join('\n');
  }
}
