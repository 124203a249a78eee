import { Condition, Workload } from '../model';
import { collectWorkloads } from './observations';
import { readServing } from './readServing';
import { VersionFacts } from './versionFacts';

/** A workload whose rollout does not finish by itself. */
export interface StuckWorkload {
  /** Such as `Deployment web`. */
  name: string;
  cause:
    'cannotCreatePods' | 'blockingPod' | 'failed' | 'onDelete' | 'partition';
}

/**
 * Finds the failing pods of a StatefulSet's previous template. A StatefulSet updates
 * no pod while one is not ready, so a revert does not replace the one that crashes.
 */
export function findBlockingPods({
  kind,
  pods,
}: Pick<Workload, 'kind' | 'pods'>) {
  return kind === 'StatefulSet'
    ? pods?.find(it => it.isOld && it.reason)
    : undefined;
}

/**
 * Lists the stuck workloads that the conditions report, including those of other components.
 *
 * @param arriving - IDs of the freight that is being released. A workload that still has
 * another version of the same origin is omitted, because the release may fix it.
 */
export function listStuckWorkloads(
  facts: VersionFacts,
  conditions: Condition[],
  arriving: string[],
): StuckWorkload[] {
  const origins = facts.freight
    .filter(it => arriving.includes(it.id))
    .map(it => it.origin);
  const { facts: served } = readServing(facts);
  const own = served.flatMap(it => it.workloads).map(identifyWorkload);
  const outdated = served
    .filter(it => origins.includes(it.origin))
    .flatMap(it => it.workloads)
    .filter(it => !arriving.includes(it.version.freight ?? ''))
    .map(identifyWorkload);
  return collectWorkloads(conditions)
    .filter(it => !outdated.includes(identifyWorkload(it)))
    .flatMap(it => {
      const cause = findCause(it, own.includes(identifyWorkload(it)));
      return cause ? { name: `${it.kind} ${it.name}`, cause } : [];
    });
}

/** Identifies a workload among those of all stages. */
export function identifyWorkload({
  owner,
  kind,
  name,
}: Omit<Workload, 'pods'>): string {
  return [owner, kind, name].join(' ');
}

function findCause(
  workload: Workload,
  isOwn: boolean,
): StuckWorkload['cause'] | undefined {
  if (workload.cannotCreatePods) {
    return 'cannotCreatePods';
  }
  if (findBlockingPods(workload)) {
    return 'blockingPod';
  }
  // A release does not change another component's workload, such as the database. If that one
  // crashes, waiting for the release does not help, so it counts as failed at once.
  const isCrashing = !isOwn && workload.pods?.some(it => it.reason);
  if (workload.state === 'failed' || isCrashing) {
    return 'failed';
  }
  const { retainsPods } = workload;
  return retainsPods === 'onDelete' || retainsPods === 'partition'
    ? retainsPods
    : undefined;
}
