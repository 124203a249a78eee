import { setTimeout as sleep } from 'node:timers/promises';
import { Kind, KubeObject, PODS } from '../cluster';
import { ControlPlane } from './ControlPlane';

export const CLAIMS: Kind = {
  apiVersion: 'v1',
  plural: 'persistentvolumeclaims',
};

const POLL_INTERVAL_MS = 300;

export type PodState =
  'Ready' | 'NotReady' | 'Crashing' | 'Succeeded' | 'Failed';

/** Returns the state of a pod with this image, or undefined for the default. */
export type PodRule = (image: string) => PodState | undefined;

export interface WorkloadPod extends KubeObject {
  spec: {
    restartPolicy: string;
    containers: { name: string; image: string }[];
  };
  status: { phase: string; containerStatuses?: { ready: boolean }[] };
}

/**
 * Simulates the kubelet and a storage provisioner by writing statuses: no
 * container runs. By default the pods of Jobs succeed, other pods become
 * ready, and claims are bound.
 */
export class SimulatedWorkloads {
  readonly #rules = new Map<string | undefined, PodRule>();
  /** The state that was last written to each pod, by UID. */
  readonly #states = new Map<string | undefined, PodState>();
  readonly #running: Promise<void>;
  #stopped = false;

  constructor(
    private readonly plane: ControlPlane,
    private readonly intervalMs = POLL_INTERVAL_MS,
  ) {
    this.#running = this.#run();
  }

  /** Replaces the rule of a namespace. It also applies to pods that already run. */
  setRule(namespace: string, rule: PodRule): void {
    this.#rules.set(namespace, rule);
  }

  async stop(): Promise<void> {
    this.#stopped = true;
    await this.#running;
  }

  async #run() {
    while (!this.#stopped) {
      // An object can be deleted between the list and the patch. The next poll retries the rest.
      await Promise.allSettled([this.#runPods(), this.#bindClaims()]);
      await sleep(this.intervalMs);
    }
  }

  async #runPods() {
    const { items } = await this.plane.admin().list<WorkloadPod>(PODS, {
      fieldSelector: 'status.phase!=Succeeded,status.phase!=Failed',
    });
    for (const pod of items) {
      const { restartPolicy, containers } = pod.spec;
      const state =
        this.#rules.get(pod.metadata.namespace)?.(containers[0].image) ??
        (restartPolicy === 'Always' ? 'Ready' : 'Succeeded');
      if (this.#states.get(pod.metadata.uid) !== state) {
        await this.#setStatus(PODS, pod, podStatus(pod, state));
        this.#states.set(pod.metadata.uid, state);
      }
    }
  }

  async #bindClaims() {
    const { items } = await this.plane
      .admin()
      .list<KubeObject & { status: { phase: string } }>(CLAIMS);
    for (const claim of items.filter(item => item.status.phase === 'Pending')) {
      await this.#setStatus(CLAIMS, claim, { phase: 'Bound' });
    }
  }

  #setStatus(kind: Kind, { metadata }: KubeObject, status: object) {
    return this.plane
      .admin(metadata.namespace)
      .patch(kind, metadata.name, { status }, { subresource: 'status' });
  }
}

function podStatus({ spec }: WorkloadPod, state: PodState) {
  const now = new Date().toISOString();
  const isFinished = state === 'Succeeded' || state === 'Failed';
  const containerStatuses = spec.containers.map(({ name, image }) => ({
    name,
    image,
    ready: state === 'Ready',
    ...(state === 'Crashing'
      ? {
          restartCount: 3,
          state: { waiting: { reason: 'CrashLoopBackOff' } },
          lastState: {
            terminated: { exitCode: 1, reason: 'Error', finishedAt: now },
          },
        }
      : { restartCount: 0, state: { running: { startedAt: now } } }),
  }));
  return {
    ...(isFinished
      ? { phase: state, reason: state }
      : { phase: 'Running', containerStatuses }),
    conditions: [
      {
        type: 'Ready',
        status: state === 'Ready' ? 'True' : 'False',
        lastTransitionTime: now,
      },
    ],
  };
}
