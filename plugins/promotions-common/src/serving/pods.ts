import { OneVersion, TargetReport, VersionPods, Workload } from '../model';
import { isSameVersion } from './held';
import { identifyImages } from './images';
import { VersionFacts } from './versionFacts';

/** A workload that runs an origin, with versions in place of its images. */
export interface OwnWorkload extends Omit<Workload, 'pods'> {
  version: OneVersion;
  inGit?: OneVersion;
  pods: Array<
    VersionPods & { isOld?: boolean; hasNoTraffic?: boolean; reason?: string }
  >;
}

/**
 * Selects the workloads that name an image of the origin. For a chart or a commit,
 * all are its own, and the deployment tool's report names their versions.
 *
 * @param tool - the tool's report, and the freight that it has applied
 */
export function selectOwnWorkloads(
  facts: VersionFacts,
  origin: string,
  workloads: Workload[],
  { report, applied }: { report?: TargetReport; applied?: string },
): OwnWorkload[] {
  const others = [...facts.current, ...facts.desired].flatMap(it => it.freight);
  const identify = (images: string[], ...likely: Array<string | undefined>) =>
    identifyImages(facts, origin, images, [...likely, ...others]);
  const attempt = report?.failedSince ? undefined : report?.freight;
  return workloads.flatMap(workload => {
    const { images, imagesInGit, state, pods = [] } = workload;
    const likely = isRolling(workload)
      ? [attempt, applied]
      : [applied, report?.freight];
    const version = identify(images, ...likely);
    if (!version) {
      return [];
    }
    const groups = pods.flatMap(({ images: own, ...group }) => {
      const earlier = group.isOld ? [report?.running, applied] : [];
      const found = identify(own, ...earlier, ...likely);
      return found ? { ...group, ...found } : [];
    });
    // Versions can share images. Prefer the one that was already running, because a release
    // that keeps a workload's images has not changed what it serves.
    const served = identify(images, report?.running, ...likely) ?? version;
    return {
      ...workload,
      version,
      inGit: imagesInGit && identify(imagesInGit, ...likely),
      pods: state === 'rolledOut' ? [served] : groups,
    };
  });
}

export function isRolling({ state }: Pick<Workload, 'state'>): boolean {
  return state === 'progressing' || state === 'failed';
}

/** Whether its newest pods crash or cannot start. */
export function areNewPodsFailing({ pods }: OwnWorkload): boolean {
  return pods.some(it => it.reason && !it.isOld);
}

/** Adds up the pods of each version. A rolled-out workload has no count, and so neither has the sum. */
export function sumPods(all: VersionPods[]): VersionPods[] {
  return all
    .filter((it, n) => all.findIndex(other => isSameVersion(it, other)) === n)
    .map(({ freight, value }) => {
      const version = { ...(freight && { freight }), ...(value && { value }) };
      const same = all.filter(it => isSameVersion(it, version));
      const sum = (key: 'ready' | 'total') =>
        same.reduce((count, it) => count + it[key]!, 0);
      return same.some(it => it.total === undefined)
        ? version
        : { ...version, ready: sum('ready'), total: sum('total') };
    });
}

export function listServing(own: OwnWorkload[]): VersionPods[] {
  return sumPods(
    own.flatMap(it => it.pods).filter(it => it.ready !== 0 && !it.hasNoTraffic),
  );
}

/** Counts the pods of a workload that no later template replaces. */
export function summarizeNewest(
  { kind, name, replicas }: Pick<Workload, 'kind' | 'name' | 'replicas'>,
  pods: OwnWorkload['pods'],
) {
  const newest = pods.filter(it => !it.isOld);
  const reason = newest.find(it => it.reason)?.reason;
  return {
    workload: `${kind} ${name}`,
    ready: newest.reduce((count, { ready = 0 }) => count + ready, 0),
    replicas,
    ...(reason && { reason }),
  };
}
