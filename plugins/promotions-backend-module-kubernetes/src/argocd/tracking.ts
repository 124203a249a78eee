import { ObjectLocation } from '../watch/objects';
import { selectWorkloadRefs, WORKLOAD_KINDS } from '../workloads/kinds';
import { WorkloadState } from '../workloads/state';
import { Inventory } from '../workloads/ToolWorkloads';
import { WorkloadList } from './workloads';

/** Argo CD's names for the cluster that it runs in. */
const OWN_CLUSTER = ['in-cluster', 'https://kubernetes.default.svc'];

/** The default label of Argo CD 2, and the one that its Helm chart configures. */
const TRACKING_LABELS = [
  'app.kubernetes.io/instance',
  'argocd.argoproj.io/instance',
];

const MAX_LABEL_LENGTH = 63;

export function toInventory(
  { items, destination, controllerNamespace }: WorkloadList,
  { namespace, name }: ObjectLocation,
): Inventory {
  // Argo CD tracks an Application outside its own namespace as `<namespace>_<name>`.
  const instance =
    (controllerNamespace ?? namespace) === namespace
      ? name
      : `${namespace}_${name}`;
  return {
    destination: OWN_CLUSTER.includes(destination) ? undefined : destination,
    items: selectWorkloadRefs(items.map(it => it.ref)),
    isTracked: workload => isTrackedBy(instance, workload),
  };
}

function isTrackedBy(instance: string, workload: WorkloadState): boolean {
  const { kind, namespace, name, trackingId, labels } = workload;
  const [group] = WORKLOAD_KINDS[kind].apiVersion.split('/');
  const label = instance.slice(0, MAX_LABEL_LENGTH).replace(/[^a-z0-9]+$/i, '');
  return trackingId
    ? trackingId === `${instance}:${group}/${kind}:${namespace}/${name}`
    : TRACKING_LABELS.some(key => labels[key] === label);
}
