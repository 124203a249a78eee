import { LoggerService } from '@backstage/backend-plugin-api';
import { Workload } from '@promotions/backstage-plugin-promotions-common/internal';
import {
  isLongRunning,
  ResultCache,
} from '@promotions/backstage-plugin-promotions-node/internal';
import { isRefusal } from '../cluster/errors';
import { REFUSED_RETRY_MS } from '../watch/ObjectWatch';
import { RereadCache } from '../watch/RereadCache';
import { namePrimary, withPrimary } from './flagger';
import { WORKLOAD_KINDS, workloadKind, WorkloadKind } from './kinds';
import { PodGroup, SeenWorkload } from './pods';
import { Dependent, readPods, REPLICA_SETS } from './readPods';
import {
  findRetention,
  judgeWorkload,
  NOT_PROMOTED,
  ROLLED_OUT,
  RolloutStatus,
} from './rollout';
import { WorkloadState } from './state';
import { Caller, WorkloadQuery, WorkloadWatches } from './WorkloadWatches';

/** A workload with its pods and its status. */
export interface InspectedWorkload {
  state: WorkloadState;
  seen: SeenWorkload;
  health: RolloutStatus;
  /** Why its pods could not be read, and how to change that. */
  unread?: string;
}

export interface SelectedWorkloads {
  workloads: WorkloadState[];
  /** The kinds that the account may not list. */
  refused: WorkloadKind[];
  /** Set if a matching ReplicaSet belongs to a Rollout that the account may not list. */
  hidesRollout?: boolean;
}

type PodReading = { pods?: PodGroup[]; unread?: string };

/** Reads the workloads of the Kubernetes plugin's clusters. Its callers check what a pipeline may see. */
export class WorkloadReader {
  readonly #pods = new RereadCache<PodReading>();
  readonly #hiddenRollouts = new ResultCache<boolean>({
    ttlMs: REFUSED_RETRY_MS,
  });

  /** @param accounts - the preferred one first */
  constructor(
    private readonly accounts: [WorkloadWatches, WorkloadWatches?],
    private readonly logger: LoggerService,
  ) {}

  /** @returns undefined if it does not exist */
  async get(
    kind: WorkloadKind,
    query: WorkloadQuery & { namespace: string; name: string },
    caller: Caller,
  ): Promise<WorkloadState | undefined> {
    return (await this.#use(query, it => it.find(kind, query, caller))).at(0);
  }

  /**
   * Returns the matches of all kinds, sorted by name.
   *
   * @throws ClusterError if the cluster is unavailable, or refuses Deployments
   */
  async select(
    query: WorkloadQuery,
    caller: Caller,
  ): Promise<SelectedWorkloads> {
    const refused: WorkloadKind[] = [];
    const find = (kind: WorkloadKind) =>
      this.#use(query, it => it.find(kind, query, caller));
    const deployments = await find('Deployment');
    const others = await Promise.all(
      workloadKind.exclude(['Deployment']).options.map(kind =>
        find(kind).catch(error => {
          if (!isRefusal(error)) {
            throw error;
          }
          if (error.status === 403) {
            refused.push(kind);
          }
          return [];
        }),
      ),
    );
    return {
      workloads: [...deployments, ...others.flat()].sort((a, b) =>
        a.name < b.name ? -1 : Number(a.name > b.name),
      ),
      refused: refused.sort(),
      ...(refused.includes('Rollout') &&
        query.selector &&
        (await this.#hidesRollout(query)) && { hidesRollout: true }),
    };
  }

  #hidesRollout(query: WorkloadQuery): Promise<boolean> {
    const { cluster, namespace, selector } = query;
    const place = { cluster, namespace, selector };
    return this.#hiddenRollouts.get(JSON.stringify(place), async () => {
      const sets = await this.#use(place, it =>
        it.list<Dependent>(REPLICA_SETS, place),
      ).catch(error => (isRefusal(error) ? [] : Promise.reject(error)));
      return sets.some(({ metadata }) =>
        metadata.ownerReferences?.some(it => it.kind === 'Rollout'),
      );
    });
  }

  /** Adds the pods of the workloads whose counts fall short. The others cost no request. */
  inspect(
    cluster: string,
    all: WorkloadState[],
    caller: Caller,
  ): Promise<InspectedWorkload[]> {
    const isCopy = ({ isFlaggerPrimary, namespace, name }: WorkloadState) =>
      isFlaggerPrimary &&
      all.some(it => it.namespace === namespace && namePrimary(it) === name);
    return Promise.all(
      joinTemplates(all)
        .filter(it => !isCopy(it))
        .map(it => this.#inspectWithPrimary(cluster, it, caller)),
    );
  }

  stop(): void {
    this.#pods.stop();
  }

  /** Reads with an account that watches the whole cluster, or else with the first that is not refused. */
  async #use<T>(
    { cluster }: WorkloadQuery,
    read: (account: WorkloadWatches) => Promise<T>,
  ): Promise<T> {
    const [first, second] = this.accounts;
    if (!second || (await first.coversCluster(cluster))) {
      return read(first);
    }
    if (await second.coversCluster(cluster)) {
      return read(second);
    }
    return read(first).catch(error =>
      isRefusal(error) ? read(second) : Promise.reject(error),
    );
  }

  async #inspectWithPrimary(
    cluster: string,
    state: WorkloadState,
    caller: Caller,
  ): Promise<InspectedWorkload> {
    const { kind, namespace } = state;
    const name = namePrimary(state);
    const [own, copy] = await Promise.all([
      this.#inspect(cluster, state, caller),
      name
        ? this.get(kind, { cluster, namespace, name }, caller).catch(error =>
            isRefusal(error) ? undefined : Promise.reject(error),
          )
        : undefined,
    ]);
    if (!copy?.isFlaggerPrimary) {
      return own;
    }
    const primary = await this.#inspect(cluster, copy, caller);
    const seen = withPrimary(own.seen, primary.seen, copy.progress!.available);
    const isWaiting = seen.retainsPods && primary.health.status === 'True';
    return {
      ...primary,
      state,
      seen,
      ...(isWaiting && { health: NOT_PROMOTED }),
    };
  }

  async #inspect(
    cluster: string,
    state: WorkloadState,
    caller: Caller,
  ): Promise<InspectedWorkload> {
    const { kind, namespace, name, images, progress } = state;
    const id = [cluster, namespace, kind, name].join('/');
    const byCounts = judgeWorkload(state);
    const cannotCreatePods =
      progress?.isObserved &&
      progress.cannotCreatePods &&
      byCounts.reason !== ROLLED_OUT;
    const retainsPods = progress && findRetention(progress);
    const seen = {
      kind,
      name,
      images,
      ...(cannotCreatePods && { cannotCreatePods }),
      ...(retainsPods && { retainsPods }),
    };
    if (state.templateOwner && images.length === 0) {
      const unread = `Rollout ${name} takes its template from Deployment ${state.templateOwner}, which this pipeline cannot read. Give it the Rollout's labels, or add it to the grant.`;
      return { state, seen, health: byCounts, unread };
    }
    if (!progress) {
      return { state, seen, health: byCounts };
    }
    if (byCounts.reason === ROLLED_OUT) {
      this.#pods.delete(id);
      const phase = progress.desired === 0 ? 'idle' : 'rolledOut';
      return { state, seen: { ...seen, state: phase }, health: byCounts };
    }
    const { pods, unread } =
      (await this.#pods.getForProbe(
        {
          id,
          key: JSON.stringify(state),
          read: () => this.#readPods(cluster, state),
          isUnfinished: () => true,
          onError: error =>
            this.logger.debug(`Cannot read the pods of ${id}. ${error}`),
        },
        caller.watch,
      )) ?? {};
    if (!pods) {
      return { state, seen, health: byCounts, unread };
    }
    const health = judgeWorkload(state, pods);
    const phase = health.status === 'False' ? 'failed' : 'progressing';
    return {
      state,
      seen: { ...seen, state: phase, replicas: progress.desired, pods },
      health,
    };
  }

  async #readPods(cluster: string, state: WorkloadState): Promise<PodReading> {
    const { namespace, podSelector: selector } = state;
    const query = { cluster, namespace, selector };
    try {
      return {
        pods: await readPods(state, kind =>
          this.#use(query, it => it.list<Dependent>(kind, query)),
        ),
      };
    } catch (error) {
      if (!isRefusal(error)) {
        throw error;
      }
      return { unread: describeMissingRight(['pods', 'replicasets'], query) };
    }
  }
}

export function selectLongRunning(
  all: InspectedWorkload[],
): InspectedWorkload[] {
  return all.filter(it => isLongRunning(it.state.kind));
}

/** Returns the `workloads` of a report whose source does not compare them with git. */
export function toReported(
  owner: string,
  all: InspectedWorkload[],
): Workload[] {
  return selectLongRunning(all).map(it => ({
    owner,
    ...it.seen,
    isUncompared: true,
  }));
}

/** Names a right that the account lacks. It does not quote the cluster, whose text has the account's name. */
function describeMissingRight(
  resources: string[],
  { cluster, namespace }: WorkloadQuery,
): string {
  const place = namespace ? `namespace ${namespace} of ` : '';
  return `Promotions may not read ${resources.join(
    ' and ',
  )} in ${place}cluster ${cluster}. Ask an administrator to bind the role promotions-workloads there.`;
}

/** Few clusters have Rollouts, so their right is named only if one exists, or if the other kinds have no workload with pods. */
export function listMissingKinds({
  workloads,
  refused,
  hidesRollout,
}: SelectedWorkloads): WorkloadKind[] {
  const hasPods = workloads.some(it => it.progress?.desired !== 0);
  return refused.filter(it => it !== 'Rollout' || hidesRollout || !hasPods);
}

export function describeRefusedKinds(
  kinds: WorkloadKind[],
  query: WorkloadQuery,
): string | undefined {
  const resources = kinds.map(kind => WORKLOAD_KINDS[kind].plural);
  return kinds.length > 0 ? describeMissingRight(resources, query) : undefined;
}

/** A Rollout can take its template from a Deployment, which then has no pods of its own. */
function joinTemplates(all: WorkloadState[]): WorkloadState[] {
  const findTemplate = ({ namespace, templateOwner }: WorkloadState) =>
    all.find(
      it =>
        it.kind === 'Deployment' &&
        it.namespace === namespace &&
        it.name === templateOwner,
    );
  const templates = all.map(findTemplate);
  return all.flatMap((it, n) => {
    const template = templates[n];
    if (!template || !it.progress) {
      return templates.includes(it) ? [] : it;
    }
    const isObserved =
      it.progress.isObserved && it.templateGeneration === template.generation;
    return {
      ...it,
      images: template.images,
      podSelector: it.podSelector ?? template.podSelector,
      progress: { ...it.progress, isObserved },
    };
  });
}
