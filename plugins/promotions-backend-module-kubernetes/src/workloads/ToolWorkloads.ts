import {
  isTerminal,
  SourceContext,
} from '@promotions/backstage-plugin-promotions-node';
import { isRefusal } from '../cluster/errors';
import { Destination, DESTINATIONS_KEY } from './destinations';
import { WorkloadRef } from './kinds';
import { WorkloadState } from './state';
import {
  describeRefusedKinds,
  InspectedWorkload,
  listMissingKinds,
  WorkloadReader,
} from './WorkloadReader';
import { Caller } from './WorkloadWatches';

/**
 * Maximum number of workloads per Argo CD or Flux object. A change of any of
 * them wakes the conditions of all components that share the object.
 */
const MAX_LISTED = 100;

const UNTRACKED =
  "A listed workload is ignored, because it lacks the object's tracking mark. Another object may deploy it too, or Argo CD uses a custom label.";

interface LabeledWorkloads {
  namespace: string;
  selector: string;
}

/** The workloads that an object of Argo CD or Flux has deployed. */
export interface Inventory {
  /** The tool's name for the cluster. Absent if it deploys to its own. */
  destination?: string;
  /** The listed ones, or their labels if the tool lists none. */
  items: WorkloadRef[] | LabeledWorkloads;
  /**
   * Whether a workload has the object's tracking label or annotation. Being listed
   * is not enough, because a manifest in git can name another team's workload.
   */
  isTracked(workload: WorkloadState): boolean;
}

export interface InventoryReading {
  /** Absent if they are unknown. */
  workloads?: InspectedWorkload[];
  /** Why some are unknown, and how to change that. */
  unread?: string;
  /** The error, if they are unknown only for now. */
  outage?: unknown;
}

type Context = Pick<
  SourceContext<{ cluster: string }>,
  'config' | 'signal' | 'watch'
>;

/** Reads the workloads of Argo CD and Flux through Kubernetes. The right to read the tool's object covers them. */
export class ToolWorkloads {
  constructor(
    private readonly reader: WorkloadReader,
    private readonly destinations: Destination[] = [],
  ) {}

  /** Never rejects, because a stage also works without its workloads. */
  async read(
    inventory: Inventory,
    context: Context,
  ): Promise<InventoryReading> {
    const { destination, items, isTracked } = inventory;
    const { cluster: from } = context.config;
    const cluster = destination
      ? this.destinations.find(
          it => it.from === from && it.destination === destination,
        )?.cluster
      : from;
    if (!cluster) {
      return {
        unread: `The workloads run in ${destination}. Ask an administrator to name its cluster in ${DESTINATIONS_KEY}.`,
      };
    }
    if (Array.isArray(items) && items.length > MAX_LISTED) {
      return {
        unread: `The object has ${items.length} workloads, and the limit is ${MAX_LISTED}. Select the component's own with the key kubernetes instead.`,
      };
    }
    const { watch, signal } = context;
    const caller = { watch, signal, needsWatch: true };
    const results = await Promise.all(
      [items].flat().map(item => this.#find({ cluster, ...item }, caller)),
    );
    const failure = results.find(it => it.unread);
    if (failure) {
      return { unread: failure.unread, outage: failure.outage };
    }
    const found = results.flatMap(it => it.found ?? []);
    const tracked = found.filter(isTracked);
    const workloads = await this.reader.inspect(cluster, tracked, caller);
    return {
      workloads: workloads.length > 0 ? workloads : undefined,
      unread:
        workloads.find(it => it.unread)?.unread ??
        (tracked.length < found.length ? UNTRACKED : undefined),
    };
  }

  async #find(
    query: { cluster: string } & (WorkloadRef | LabeledWorkloads),
    caller: Caller,
  ): Promise<
    Omit<InventoryReading, 'workloads'> & { found?: WorkloadState[] }
  > {
    try {
      if ('kind' in query) {
        const workload = await this.reader.get(query.kind, query, caller);
        return { found: workload && [workload] };
      }
      const selected = await this.reader.select(query, caller);
      const unread = describeRefusedKinds(listMissingKinds(selected), query);
      return { found: selected.workloads, unread };
    } catch (error) {
      const kind = 'kind' in query ? query.kind : 'Deployment';
      return isRefusal(error)
        ? { unread: describeRefusedKinds([kind], query) }
        : {
            unread: `The workloads cannot be read. ${(error as Error).message}`,
            outage: isTerminal(error) ? undefined : error,
          };
    }
  }
}
