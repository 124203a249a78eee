import {
  isLongRunning,
  pickSet,
} from '@promotions/backstage-plugin-promotions-node/internal';
import { ArgoCdInstance } from '../argocdApi/ArgoCdInstance';
import { SeenWorkload } from '../workloads/pods';
import { ToolWorkloads } from '../workloads/ToolWorkloads';
import { withLiveWorkloads } from './liveWorkloads';
import { ApplicationState } from './state';
import { toInventory } from './tracking';
import { ReadContext } from './transport';
import { inferWorkloads, WorkloadList } from './workloads';

/**
 * Adds the workloads to an Application: through Argo CD's API if its cluster has one,
 * else through Kubernetes if the role allows it, and else as the Application lists them.
 */
export class WorkloadProbe {
  constructor(
    private readonly instances: ArgoCdInstance[] = [],
    private readonly kubernetes?: ToolWorkloads,
  ) {}

  /** The caller must have checked that it may read the Application. */
  async addTo(
    seen: ApplicationState,
    context: ReadContext,
  ): Promise<ApplicationState> {
    const { workloadList: list } = seen;
    if (!list) {
      return seen;
    }
    // Skip the read if all workloads are scheduled, such as CronJobs, unless
    // the stage is external and may take its version from their images.
    const { live, unread } =
      context.config.external || list.items.some(it => isLongRunning(it.kind))
        ? await this.#read(list, context)
        : { live: undefined, unread: undefined };
    const state = unread
      ? { ...seen, diagnosis: { ...seen.diagnosis, unreadWorkloads: unread } }
      : seen;
    if (live) {
      return withLiveWorkloads(state, list, live);
    }
    // A running sync lists only the resources that it has reached.
    return state.reason === 'Syncing'
      ? state
      : { ...state, workloads: inferWorkloads(list) };
  }

  async #read(
    list: WorkloadList,
    context: ReadContext,
  ): Promise<{ live?: SeenWorkload[]; unread?: string }> {
    const { config } = context;
    const instance = this.instances.find(it => it.cluster === config.cluster);
    if (instance) {
      return {
        live: await instance.cache.workloads.get(config, list, context),
      };
    }
    const { workloads, unread } =
      (await this.kubernetes?.read(toInventory(list, config), context)) ?? {};
    const live = workloads?.map(({ seen, state }) => {
      const { outOfSync, syncedImages = [] } =
        list.items.find(
          it =>
            it.kind === state.kind &&
            it.name === state.name &&
            it.ref.namespace === state.namespace,
        ) ?? {};
      // Git is still at the synced revision, so it has the images of that sync.
      const imagesInGit =
        outOfSync === 'changed' && syncedImages.length > 0 && syncedImages;
      return { ...seen, ...pickSet({ outOfSync, imagesInGit }) };
    });
    return { live, unread };
  }
}
