import { Kind } from '../../../plugins/promotions-backend-module-kubernetes/src/cluster';
import { FLUX_KINDS } from '../../../plugins/promotions-backend-module-kubernetes/src/flux/objects';
import { Flux } from './Flux';
import { Manifest } from './Manifest';
import { FluxEvent } from './recording';

const KINDS: Kind[] = [
  FLUX_KINDS.GitRepository,
  FLUX_KINDS.HelmRepository,
  FLUX_KINDS.HelmChart,
  FLUX_KINDS.Kustomization,
  FLUX_KINDS.HelmRelease,
  { apiVersion: 'apps/v1', plural: 'deployments' },
];

/** Collects Flux's events, and every state of its objects and of the Deployments. */
export class Recorder {
  readonly #states: Manifest[] = [];
  readonly #events: FluxEvent[] = [];
  readonly #stopped = new AbortController();
  #error?: unknown;

  start(flux: Flux): void {
    for (const kind of KINDS) {
      this.#watch(flux, kind).catch(error => (this.#error = error));
    }
  }

  stop(): void {
    this.#stopped.abort();
  }

  addEvent(event: FluxEvent): void {
    this.#events.push(event);
  }

  listEvents(component: string): FluxEvent[] {
    return this.#events.filter(it => it.involvedObject.name === component);
  }

  /** Oldest first. With a single etcd, resource versions are ordered across kinds. */
  listStates(component: string): Manifest[] {
    if (this.#error) {
      throw new Error(`The recording is incomplete. ${this.#error}`);
    }
    const order = (it: Manifest) => Number(it.metadata.resourceVersion);
    return this.#states
      .filter(it => it.metadata.namespace?.startsWith(`${component}-`))
      .sort((a, b) => order(a) - order(b));
  }

  async #watch({ plane }: Flux, kind: Kind) {
    const { signal } = this.#stopped;
    const cluster = plane.clusters.configured({ cluster: 'test' }, signal);
    let { resourceVersion } = await cluster.list(kind);
    while (!signal.aborted) {
      for await (const { type, object } of cluster.watch<Manifest>(kind, {
        resourceVersion,
      })) {
        resourceVersion = object.metadata.resourceVersion!;
        if (type !== 'BOOKMARK') {
          this.#states.push(object);
        }
      }
    }
  }
}
