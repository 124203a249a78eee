import { setTimeout as sleep } from 'node:timers/promises';
import { Branch } from './Branch';
import { Stage, STAGES } from './recipe';

/** Argo CD's default number of status processors. */
const WORKERS = 20;
/** Assumed time for one reconciliation. Allows 200 per second. */
const RECONCILE_MS = 100;

export interface Target {
  /** The name of its Application. */
  name: string;
  component: string;
  stage: Stage;
}

/** How the controller reconciles a target, and makes the result known. */
export interface Reconciler {
  /** @param enqueue - requests a reconciliation */
  start(targets: Target[], enqueue: (target: Target) => void): Promise<void>;
  /** Returns false if the target must be reconciled again. */
  reconcile(target: Target): Promise<boolean>;
  /** The revision that the backend must show for the target. */
  revisionOf(target: Target): string | undefined;
  stop(): Promise<void>;
}

/** Simulates Argo CD's work queue. Each push queues every Application, as a webhook does. */
export class SimulatedArgoCd {
  readonly targets: Target[];
  /** Number of statuses written, or of notifications sent. */
  reports = 0;
  /** The names of the Applications that the controller ignores. */
  readonly stalled = new Set<string>();
  readonly #queue = new Set<Target>();
  /** Reconciliations of one Application never overlap. */
  readonly #reconciling = new Map<Target, Promise<unknown>>();
  readonly #workers = new Set<Promise<unknown>>();
  #isStopped = false;

  constructor(
    readonly reconciler: Reconciler,
    private readonly branch: Branch,
    components: string[],
  ) {
    this.targets = components.flatMap(component =>
      STAGES.map(stage => ({
        name: `${component}-${stage}`,
        component,
        stage,
      })),
    );
  }

  get isIdle(): boolean {
    return this.#workers.size === 0;
  }

  /** @param onlyChanged - queues only the Applications whose files a push changed, which makes seeding faster */
  async start(onlyChanged = false): Promise<void> {
    await this.reconciler.start(this.targets, target => this.#enqueue(target));
    this.branch.onPush = folders =>
      this.targets
        .filter(
          it => !onlyChanged || folders.has(`${it.component}/${it.stage}`),
        )
        .forEach(target => this.#enqueue(target));
    this.targets.forEach(target => this.#enqueue(target));
  }

  async stop(): Promise<void> {
    this.#isStopped = true;
    await Promise.all(this.#workers);
    await this.reconciler.stop();
  }

  #enqueue(target: Target): void {
    if (this.stalled.has(target.name)) {
      return;
    }
    this.#queue.add(target);
    if (this.#workers.size < WORKERS) {
      const worker: Promise<unknown> = this.#work().then(() =>
        this.#workers.delete(worker),
      );
      this.#workers.add(worker);
    }
  }

  async #work(): Promise<void> {
    for (const target of this.#queue) {
      if (this.#isStopped) {
        return;
      }
      this.#queue.delete(target);
      const previous = this.#reconciling.get(target) ?? Promise.resolve();
      const reconciling = previous.then(() =>
        Promise.all([this.reconciler.reconcile(target), sleep(RECONCILE_MS)]),
      );
      this.#reconciling.set(target, reconciling);
      const [isDone] = await reconciling;
      this.reports += 1;
      if (!isDone) {
        this.#queue.add(target);
      }
    }
  }
}
