import { RunningBackend } from '@promotions/testkit/backend';
import { sendEvent } from '@promotions/testkit/http';
import { isDeepStrictEqual } from 'node:util';
import { GitOps } from './GitOps';
import { StageName, STAGES } from './manifests';
import { USERS } from './startRecipe';
import { applicationMetadata, Target, Workload } from './Target';

const SENDER = { name: 'argocd', secret: 'the-secret-of-argo-cd' };

/** The stage whose health a monitor reports. */
const MONITORED: StageName = 'prod';

interface Sync {
  revision: string;
  finishedAt: string;
  workload: Workload;
}

/**
 * Simulates Argo CD with automated sync, and its cluster. Every sync succeeds
 * at once. It notifies Promotions of each revision, with the running images.
 */
export class SimulatedTarget implements Target {
  readonly #lastSyncs = new Map<StageName, Sync>();
  #reportedHead?: string;
  #hasCrashed = false;

  private constructor(
    private readonly component: string,
    private readonly gitOps: GitOps,
  ) {}

  static async start(component: string, gitOps: GitOps) {
    const target = new SimulatedTarget(component, gitOps);
    await Promise.all(STAGES.map(stage => target.sync(stage)));
    return target;
  }

  get connection() {
    return {
      stage: (name: StageName) => ({
        targets: [{ name }],
        ...(name === MONITORED && { healthy: ['Healthy'] }),
      }),
      senders: [
        { name: SENDER.name, secrets: [SENDER.secret], format: 'argocd' },
      ],
    };
  }

  async workload(stage: StageName): Promise<Workload> {
    return this.#lastSyncs.get(stage)!.workload;
  }

  isDown(stage: StageName): boolean {
    return stage === MONITORED && this.#hasCrashed;
  }

  /** Makes the pods of prod fail for good. */
  crash(): void {
    this.#hasCrashed = true;
  }

  async sync(stage: StageName): Promise<void> {
    await this.#syncTo(stage, await this.gitOps.head());
  }

  async reconcile(backend: RunningBackend): Promise<void> {
    await backend
      .as(USERS.owner)
      .reportCondition(this.component, MONITORED, 'Healthy', {
        status: this.#hasCrashed ? 'False' : 'True',
      });
    const head = await this.gitOps.head();
    if (head === this.#reportedHead) {
      return;
    }
    this.#reportedHead = head;
    for (const stage of STAGES) {
      await this.#syncTo(stage, head);
      const event = this.#notification(stage, head);
      const status = await sendEvent(backend.url, SENDER, event);
      if (status !== 202) {
        throw new Error(`The notification was refused with status ${status}.`);
      }
    }
  }

  /** A commit that changes no manifest starts no operation. */
  async #syncTo(stage: StageName, revision: string) {
    const workload = await this.gitOps.render(stage, revision);
    if (!isDeepStrictEqual(workload, this.#lastSyncs.get(stage)?.workload)) {
      const finishedAt = new Date().toISOString();
      this.#lastSyncs.set(stage, { revision, finishedAt, workload });
    }
  }

  /** The body of the template in `docs/reference/controller-notifications.md`. */
  #notification(stage: StageName, head: string) {
    const { revision, finishedAt, workload } = this.#lastSyncs.get(stage)!;
    const { name, annotations } = applicationMetadata(this.component, stage);
    const images = [workload.image];
    const at = new Date().toISOString();
    return {
      application: name,
      metadata: { ...annotations, 'promotions.target': stage },
      at,
      phase: 'Succeeded',
      finishedAt,
      revision,
      dryRun: false,
      results: [{ status: 'Synced', images }],
      sync: 'Synced',
      comparedRevisions: [head],
      reconciledAt: at,
      health: 'Healthy',
      healthSince: finishedAt,
      images: workload.replicas > 0 ? images : [],
    };
  }
}
