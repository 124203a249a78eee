import { sendEvent } from '@promotions/testkit/http';
import { setTimeout as sleep } from 'node:timers/promises';
import { Branch } from './Branch';
import { imageOf, SENDER, Stage, STAGES } from './recipe';

/** Argo CD's default number of status processors. */
const WORKERS = 20;
/** Assumed time for one reconciliation. Allows 200 reports per second. */
const RECONCILE_MS = 100;
const RETRY_MS = 1_000;

interface Application {
  component: string;
  stage: Stage;
  /** Reconciliations of one Application never overlap. */
  reconciling: Promise<unknown>;
  sync?: { image: string; revision: string; finishedAt: string };
  /** The newest commit that the backend accepted a report of. */
  reported?: string;
}

/**
 * Simulates Argo CD with automated sync. Each push queues every Application,
 * which then syncs at once and reports the newest commit in a signed event.
 */
export class SimulatedArgoCd {
  readonly applications: Application[];
  reports = 0;
  /** Requests that failed temporarily and were repeated. */
  retries = 0;
  readonly #queue = new Set<Application>();
  readonly #workers = new Set<Promise<unknown>>();
  #isStopped = false;

  constructor(
    private readonly apiUrl: string,
    private readonly host: string,
    private readonly branch: Branch,
    components: string[],
  ) {
    this.applications = components.flatMap(component =>
      STAGES.map(stage => ({
        component,
        stage,
        reconciling: Promise.resolve(),
      })),
    );
  }

  get isIdle(): boolean {
    return this.#workers.size === 0;
  }

  start(): void {
    this.branch.onPush = () => this.#refresh();
    this.#refresh();
  }

  async stop(): Promise<void> {
    this.#isStopped = true;
    await Promise.all(this.#workers);
  }

  #refresh(): void {
    this.applications.forEach(application => this.#queue.add(application));
    while (this.#workers.size < WORKERS) {
      const worker: Promise<unknown> = this.#work().then(() =>
        this.#workers.delete(worker),
      );
      this.#workers.add(worker);
    }
  }

  async #work(): Promise<void> {
    for (const application of this.#queue) {
      if (this.#isStopped) {
        return;
      }
      this.#queue.delete(application);
      application.reconciling = application.reconciling.then(() =>
        Promise.all([this.#report(application), sleep(RECONCILE_MS)]),
      );
      await application.reconciling;
    }
  }

  async #report(application: Application): Promise<void> {
    const { head } = this.branch;
    const event = this.#reconcile(application);
    const status = await sendEvent(this.apiUrl, SENDER, event).catch(() => 503);
    if (status === 202) {
      this.reports += 1;
      application.reported = head;
    } else if (status === 429 || status === 503) {
      this.retries += 1;
      await sleep(RETRY_MS);
      this.#queue.add(application);
    } else {
      throw new Error(`A deployment event was refused with status ${status}.`);
    }
  }

  /** Returns the body of the template in `docs/reference/controller-notifications.md`. */
  #reconcile(application: Application) {
    const { component, stage } = application;
    const { head } = this.branch;
    const { tag, digest } = this.branch.history(component, stage).at(-1)!;
    const image = `${imageOf(this.host, component)}:${tag}@${digest}`;
    const at = new Date().toISOString();
    if (application.sync?.image !== image) {
      application.sync = { image, revision: head, finishedAt: at };
    }
    const { revision, finishedAt } = application.sync;
    return {
      application: `${component}-${stage}`,
      metadata: {
        'promotions.entityRef': `component:default/${component}`,
        'promotions.stage': stage,
        'promotions.target': stage,
      },
      at,
      phase: 'Succeeded',
      finishedAt,
      revision,
      dryRun: false,
      results: [{ status: 'Synced', images: [image] }],
      sync: 'Synced',
      comparedRevisions: [head],
      reconciledAt: at,
      health: 'Healthy',
      healthSince: finishedAt,
      images: [image],
    };
  }
}
