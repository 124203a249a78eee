import {
  changePipeline,
  createEngine,
  Engine,
  EngineSnapshot,
  PipelineAccess,
  PipelineChanges,
  projectDocument,
  readSnapshot,
  Store,
  withResult,
} from '@promotions/backstage-plugin-promotions-backend/internal';
import {
  Board,
  Condition,
  Pipeline,
} from '@promotions/backstage-plugin-promotions-common';
import {
  conditionVersion,
  FINDINGS,
  normalizeStage,
  PendingEvent,
  PipelineSnapshot,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { FindingNotification } from '@promotions/backstage-plugin-promotions-backend/planner';
import { TestDatabases } from '@promotions/testkit/databases';
import {
  ADA,
  CLUSTER,
  createTestEngine,
  createTestResolver,
  singleStagePipeline,
} from '@promotions/testkit/engine';
import { goodDocument } from '@promotions/testkit/fixtures';
import { MemoryStore } from './MemoryStore';

export const MINUTE = 60_000;
export const STAGE = 'live';
/** Follows `STAGE`, unless that is final. */
export const NEXT = 'next';

export type Reading = Pick<
  Condition,
  'status' | 'reason' | 'message' | 'diagnosis'
>;

/** The real engine with one pipeline, on SQLite or in memory, and its clock. */
export class Backend {
  now = Date.parse('2026-01-10T12:00:00.000Z');
  /** The result of the last write. */
  snapshot!: PipelineSnapshot;
  /** Called after each write that notifies. */
  readonly listeners: Array<(all: FindingNotification[]) => void> = [];
  /** The problems that were notified, and whose end was not. */
  readonly alarms = new Map<string, string>();
  readonly access: PipelineAccess;
  readonly engine: Engine;
  /** By stage, reads its changes from git. */
  readonly changeReaders = new Map<string, () => Promise<void>>();
  #stagesToRead: string[] = [];

  private constructor(
    readonly id: string,
    access: PipelineAccess,
    private readonly store: Store | MemoryStore,
  ) {
    const source = store as Store;
    const overrides: Partial<Store> = {
      applyChanges: (...args) => {
        this.listeners.forEach(it => it(args[2].notifications ?? []));
        this.#trackAlarms(args[2]);
        return source.applyChanges(...args);
      },
    };
    this.access = {
      ...access,
      store: new Proxy(source, {
        get: (_, name: keyof Store) =>
          overrides[name] ?? (source[name] as Function).bind(source),
      }),
      now: () => new Date(this.now),
      written: (pipelineId, planned) => {
        this.snapshot = planned.snapshot;
        this.#stagesToRead = planned.stagesToRead;
        if (store instanceof MemoryStore) {
          store.written(pipelineId, planned);
        }
      },
    };
    this.engine = createEngine(this.access, {
      stageTouched: () => {},
      refreshDocument: async () => {},
    });
  }

  static async onSqlite(databases: TestDatabases, isFinal: boolean) {
    const { id, access, store } = await createTestEngine(databases, {
      pipeline: pipelineOf(isFinal),
      releases: { progressDeadline: 15 * MINUTE, healthGracePeriod: MINUTE },
    });

    return new Backend(id, access, store);
  }

  /** Continues in memory. */
  async copy(): Promise<Backend> {
    const { id, store, now, snapshot } = this;
    const memory =
      store instanceof MemoryStore
        ? store.copy()
        : new MemoryStore((await store.readSnapshot(id))!);
    const copy = new Backend(id, this.access, memory);
    return Object.assign(copy, { now, snapshot });
  }

  /** Returns the time after a second, so that records have distinct times. */
  tick(): string {
    this.now += 1000;
    return new Date(this.now).toISOString();
  }

  /** Reads the changes that the last write has requested. */
  async readChanges() {
    for (const stage of this.#stagesToRead.splice(0)) {
      await this.changeReaders.get(stage)?.();
    }
  }

  configure(rules: Partial<PipelineAccess['configured']>) {
    this.access.configured = { ...this.access.configured, ...rules };
  }

  change(edit: (snapshot: EngineSnapshot, now: Date) => EngineSnapshot) {
    return changePipeline(this.access, this.id, (snapshot, now) => ({
      next: edit(snapshot, now),
      result: undefined,
    }));
  }

  /** Stores what the catalog declares, without the pass that follows. */
  async declare(what: 'both stages' | 'one stage' | 'nothing') {
    const { store, snapshot } = this;
    const at = this.tick();
    const pipeline = pipelineOf(what === 'one stage');
    if (store instanceof MemoryStore) {
      store.declare(pipeline, what === 'nothing' ? at : undefined);
    } else if (what === 'nothing') {
      await store.archivePipelines(snapshot.entityRef, [], new Date(at));
    } else {
      await store.savePipelineDocument(
        goodDocument({ pipeline, entity: snapshot.entity }),
        new Date(at),
      );
    }
  }

  #trackAlarms({ notifications = [], resolutions = [] }: PipelineChanges) {
    for (const { stage, ends } of resolutions) {
      ends.forEach(end => this.alarms.delete(`${stage} ${end}`));
    }
    for (const { stage, finding } of notifications) {
      if (finding.tone === 'danger' || finding.tone === 'warning') {
        this.alarms.set(
          `${stage} ${FINDINGS[finding.kind].endsWith}`,
          finding.kind,
        );
      }
    }
  }

  async reportDeployment(
    stage: string,
    report: Pick<PendingEvent, 'revision' | 'phase' | 'applied'>,
    sentAt?: string,
  ) {
    const at = this.tick();
    const event = { id: at, at: sentAt ?? at, stage, target: stage, ...report };
    if (this.store instanceof MemoryStore) {
      const events = [{ ...event, sender: CLUSTER.name, receivedAt: at }];
      await this.change(snapshot => ({ ...snapshot, events }));
    } else {
      await createTestResolver(this.access).accept(
        { ...event, pipeline: this.id },
        CLUSTER,
      );
      await this.engine.reconcile(this.id);
    }
  }

  /** Stores results as the watcher does, but in one write. */
  reportProbes(name: string, readings: Record<string, Reading>) {
    return this.change((snapshot, now) => {
      const at = now.toISOString();
      const stage = snapshot.pipeline.stages.find(it => it.name === name)!;
      const results = stage.conditions.map(watch => ({
        ...readings[watch.type],
        type: watch.type,
        stage: name,
        freight: conditionVersion(snapshot, stage, { watch, byStep: false }),
        source: `probe:${watch.uses}`,
        observedAt: at,
        lastTransitionAt: at,
      }));
      return results.reduce(withResult, snapshot);
    });
  }

  /** Stores the result of a poll of the origin, as discovery does. */
  async reportPoll(error?: string) {
    const key = { pipelineId: this.id, origin: 'app' };
    const [stored] = await this.store.readSubscriptionNotes(this.id);
    const state = { ...stored, ...key, index: 0, artifacts: [], error };
    await this.store.savePolls(key, [state], this.access.now());
    await this.engine.reconcile(this.id);
  }

  /** The board of a user with all permissions. */
  board(): Promise<Board> {
    const may = { createFreight: true, reject: true, refresh: true };
    const stage = () => ({ promote: true }) as never;
    return this.engine.board(
      this.id,
      { freightLimit: 10 },
      { ...may, stage },
      ADA,
    );
  }

  /** IDs sort by the system clock, and promotions are ordered by ID. */
  async withSystemClock(play: () => Promise<unknown>) {
    const { now } = Date;
    Date.now = () => this.now;
    try {
      await play();
    } finally {
      Date.now = now;
    }
  }

  async fleetStage() {
    const snapshot = await readSnapshot(this.access, this.id);
    return projectDocument(snapshot, new Map(), this.access.now()).stages[0];
  }
}

/** A controller reports `Healthy`, and an HTTP check reports `Available`. */
function pipelineOf(isFinal: boolean): Pipeline {
  const stageOf = (name: string, before?: string) =>
    normalizeStage(
      {
        name,
        targets: [{ name }],
        healthy: ['Healthy', 'Available'],
        conditions: [
          { type: 'Healthy', uses: 'argocd' },
          { type: 'Available', uses: 'http' },
        ],
        promotion: {
          steps: ['git-wait-for-pr', 'git-push', 'wait-for-deployment'].map(
            uses => ({ uses }),
          ),
        },
        verification: { tasks: [{ uses: 'smoke-test' }] },
        promotionTasks: [{ uses: 'tag' }],
      },
      { origins: ['app'], before },
    );
  return {
    ...singleStagePipeline({ stage: {} }),
    origins: [
      {
        name: 'app',
        creation: 'Manual',
        subscriptions: [{ uses: 'image', config: {} }],
      },
    ],
    stages: [stageOf(STAGE), ...(isFinal ? [] : [stageOf(NEXT, STAGE)])],
  };
}
