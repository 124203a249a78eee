import { sendEvent } from '@promotions/testkit/http';
import { setTimeout as sleep } from 'node:timers/promises';
import { Branch } from './Branch';
import { annotationsOf, SENDER } from './recipe';
import { Reconciler, Target } from './SimulatedArgoCd';

const RETRY_MS = 1_000;

interface Sync {
  image: string;
  revision: string;
  finishedAt: string;
}

/** Argo CD with automated sync and notifications: syncs at once, and reports the newest commit in a signed event. */
export class NotifyingReconciler implements Reconciler {
  readonly #syncs = new Map<Target, Sync>();
  /** The newest commit that the backend accepted a report of. */
  readonly #reported = new Map<Target, string>();

  constructor(
    private readonly apiUrl: string,
    private readonly branch: Branch,
  ) {}

  async start() {}

  async stop() {}

  revisionOf(target: Target) {
    return this.#reported.get(target);
  }

  async reconcile(target: Target): Promise<boolean> {
    const { head } = this.branch;
    const event = this.#eventOf(target, head);
    const status = await sendEvent(this.apiUrl, SENDER, event).catch(() => 503);
    if (status === 429 || status === 503) {
      await sleep(RETRY_MS);
      return false;
    }
    if (status !== 202) {
      throw new Error(`A deployment event was refused with status ${status}.`);
    }
    this.#reported.set(target, head);
    return true;
  }

  /** Returns the body of the template in `docs/reference/controller-notifications.md`. */
  #eventOf(target: Target, head: string) {
    const image = this.branch.imageAt(target, head);
    const at = new Date().toISOString();
    if (this.#syncs.get(target)?.image !== image) {
      this.#syncs.set(target, { image, revision: head, finishedAt: at });
    }
    const { revision, finishedAt } = this.#syncs.get(target)!;
    return {
      application: target.name,
      metadata: { ...annotationsOf(target), 'promotions.target': target.stage },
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
