import { isLongRunning } from '@promotions/backstage-plugin-promotions-node/engine';
import { ArgoCdInstance } from '../argocdApi/ArgoCdInstance';
import { waitAtMost } from '../argocdApi/waitAtMost';
import { ApplicationState } from './state';
import { ReadContext } from './transport';
import { withLiveWorkloads } from './liveWorkloads';
import { inferWorkloads } from './workloads';

/** After this time, a probe reports only what the Application shows. */
const MAX_WAIT_MS = 2_000;

/** A later read is left to the condition's own interval. */
const MAX_TIMER_MS = 30_000;

/** Adds the workloads to an Application: through Argo CD's API if its cluster has one, and else as it lists them. */
export class WorkloadProbe {
  /** By condition and Application. */
  readonly #timers = new Map<string, NodeJS.Timeout>();

  constructor(private readonly instances: ArgoCdInstance[] = []) {}

  /** The caller must have checked that it may read the Application. */
  async addTo(
    state: ApplicationState,
    context: ReadContext,
  ): Promise<ApplicationState> {
    const { workloadList: list } = state;
    if (!list) {
      return state;
    }
    // Scheduled workloads matter only if they name the version.
    const live =
      context.config.external || list.items.some(it => isLongRunning(it.kind))
        ? await this.#read(list, context)
        : undefined;
    if (live) {
      return withLiveWorkloads(state, list, live);
    }
    // A running sync lists only the resources that it has reached.
    return state.reason === 'Syncing'
      ? state
      : { ...state, workloads: inferWorkloads(list) };
  }

  stop(): void {
    this.#timers.forEach(clearTimeout);
  }

  async #read(
    list: NonNullable<ApplicationState['workloadList']>,
    { config, watch }: ReadContext,
  ) {
    const { workloads: cache } =
      this.instances.find(it => it.cluster === config.cluster)?.cache ?? {};
    if (!cache) {
      return undefined;
    }
    const read = cache.get(config, list);
    const fresh = await waitAtMost(MAX_WAIT_MS, read);
    const live = fresh ?? cache.findLast(config);
    const expiry = cache.findExpiry(config);
    if (!watch || (fresh && expiry === undefined)) {
      return live;
    }
    watch.onRead?.(false);
    if (expiry === undefined) {
      void read.then(late => late && watch.changed());
    } else if (expiry < MAX_TIMER_MS) {
      const key = [watch.key, config.name].join('/');
      clearTimeout(this.#timers.get(key));
      const probe = () => this.#timers.delete(key) && watch.changed();
      this.#timers.set(key, setTimeout(probe, expiry + 1).unref());
    }
    return live;
  }
}
