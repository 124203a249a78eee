import { formatList } from '@promotions/backstage-plugin-promotions-common/internal';
import { isRefusal } from '../cluster/errors';
import { WORKLOAD_KINDS, WorkloadKind } from '../workloads/kinds';
import { WorkloadState } from '../workloads/state';
import { SelectedWorkloads, WorkloadReader } from '../workloads/WorkloadReader';
import { Caller } from '../workloads/WorkloadWatches';
import { LabelIndex } from './LabelIndex';
import { WORKLOAD_SETTINGS_KEY } from './settings';

/** One list of a cluster's workloads. */
export interface ClusterListing {
  cluster: string;
  all: WorkloadState[];
  index: LabelIndex<WorkloadState>;
  /** Whether the list has every workload of these kinds in the namespace. */
  isComplete(namespace: string, kinds?: WorkloadKind[]): boolean;
  /** Whether the account may not list Rollouts, which is a problem only where nothing else matches. */
  mayLackRollouts: boolean;
  /** Why some or all workloads are missing. */
  problem?: string;
}

/** Lists the whole cluster. If the account may not, it lists each namespace that is named without a wildcard. */
export async function listCluster(
  reader: WorkloadReader,
  { cluster, namespaces }: { cluster: string; namespaces: string[] },
  caller: Caller,
): Promise<ClusterListing> {
  const list = (namespace?: string) =>
    reader.select({ cluster, namespace }, caller).then(
      (selection): Part => ({ namespace, ...selection }),
      (error): Part => ({ namespace, workloads: [], refused: [], error }),
    );
  const whole = await list();
  const named = namespaces.filter(it => !hasWildcard(it));
  const parts = isRefusal(whole.error)
    ? [
        ...(named.length < namespaces.length ? [whole] : []),
        ...(await Promise.all(named.map(list))),
      ]
    : [whole];
  const all = parts.flatMap(it => it.workloads);
  return {
    cluster,
    all,
    index: new LabelIndex(all),
    isComplete: (namespace, kinds = []) =>
      parts.some(
        it =>
          !it.error &&
          (it.namespace ?? namespace) === namespace &&
          !kinds.some(kind => it.refused.includes(kind)),
      ),
    mayLackRollouts: parts.some(it => it.refused.includes('Rollout')),
    problem: parts.map(describeProblem).find(Boolean),
  };
}

export function hasWildcard(pattern: string): boolean {
  return /[*?]/.test(pattern);
}

type Part = SelectedWorkloads & { namespace?: string; error?: Error };

function describeProblem({ namespace, refused, error }: Part) {
  if (error && !isRefusal(error)) {
    return error.message;
  }
  const kinds: WorkloadKind[] = error
    ? ['Deployment']
    : refused.filter(it => it !== 'Rollout');
  const resources = formatList(kinds.map(it => WORKLOAD_KINDS[it].plural));
  const alternative =
    error && !namespace
      ? `, or name each namespace in ${WORKLOAD_SETTINGS_KEY}.namespaces without a wildcard`
      : '';
  return kinds.length > 0
    ? `The Kubernetes plugin's account may not read ${resources} in ${
        namespace ? `namespace ${namespace}` : 'all namespaces'
      }. Let it get, list and watch them${alternative}.`
    : undefined;
}
