import { OneVersion, StageRun, TargetVersions } from '../model';
import { isSameVersion } from './held';
import { isRolling, OwnWorkload, summarizeNewest } from './pods';
import { TargetRecord } from './targetFacts';
import { VersionFacts } from './versionFacts';
import { isOverridden } from './reports';

/** Decides how the facts of a target relate. The first rule that applies wins. */
export function findAgreement(
  facts: VersionFacts,
  target: TargetRecord,
): Pick<TargetVersions, 'agreement' | 'incoming'> {
  const failed = findFailedVersion(facts, target);
  if (failed) {
    return { agreement: 'failed', incoming: withProgress(target, failed) };
  }
  const arriving = findArriving(facts, target);
  if (arriving) {
    return { agreement: 'arriving', incoming: withProgress(target, arriving) };
  }
  if (hasOtherVersionInGit(target)) {
    return { agreement: 'notSynced' };
  }
  return { agreement: target.isIdle ? 'idle' : 'settled' };
}

/**
 * Finds the version that has failed on a target, according to the deployment tool or the
 * workload's progress deadline. Crashing pods alone are not enough, because they may recover.
 */
function findFailedVersion(
  { runs }: VersionFacts,
  { workloads, report, serving, given, isIdle }: TargetRecord,
): OneVersion | undefined {
  const workload = workloads.find(it => it.state === 'failed');
  if (workload) {
    return workload.version;
  }
  if (report?.phase === 'Failed' && !report.unhealthySince) {
    return { freight: report.freight, value: report.value };
  }
  // The tool's health also covers other components' workloads. Without access to the pods,
  // blame this version only if its run has failed. It stays failed if the target is scaled to
  // zero.
  const run = runs.find(
    it => it.deploy === 'Failed' && given?.freight.includes(it.freight),
  );
  const isFailing = isIdle || (report?.unhealthySince && !serving);
  return run && isFailing ? { freight: run.freight } : undefined;
}

function findArriving(
  facts: VersionFacts,
  { workloads, report, given, inGit, serving, origin }: TargetRecord,
): OneVersion | undefined {
  const released = findOpenRelease(facts, origin);
  // A restart or a scale-up replaces no version.
  const workload = workloads
    .filter(isRolling)
    .find(
      ({ version, pods }) =>
        (released && version.freight === released) ||
        pods.some(it => !isSameVersion(it, version)),
    );
  if (workload) {
    return workload.version;
  }
  const lacks = (id?: string) => id && !given?.freight.includes(id);
  if (report?.phase === 'Started' && lacks(report.freight)) {
    return { freight: report.freight };
  }
  // Without the pods, a release is under way until the tool calls it healthy.
  if (
    !serving &&
    released &&
    report?.freight === released &&
    report.phase !== 'Succeeded'
  ) {
    return { freight: released };
  }
  return lacks(released) && inGit?.freight.includes(released!) !== false
    ? { freight: released }
    : undefined;
}

/** Returns the freight of a release that has changed the stage, and is not deployed yet. */
function findOpenRelease(
  facts: VersionFacts,
  origin: string,
): string | undefined {
  const promoted = facts.promotions
    .filter(it => it.phase === 'Running' && it.landing?.state === 'landed')
    .flatMap(it => it.freight);
  const deploying = facts.runs
    .filter(it => isDeploying(it) && !isFirstSighting(facts, it))
    .map(it => it.freight);
  return [...promoted, ...deploying].find(id =>
    facts.freight.some(it => it.id === id && it.origin === origin),
  );
}

function isDeploying({ state, deploy }: StageRun): boolean {
  return state === 'Progressing' && deploy === 'Progressing';
}

/** Whether the stage had the run's version before Promotions began to watch. */
export function isFirstSighting({ current }: VersionFacts, run: StageRun) {
  return current.some(
    it => it.freight === run.freight && it.external?.firstSighting,
  );
}

/** Whether the next sync would deploy another version, also instead of one that is failing. */
export function isUnsynced(
  target: TargetRecord & Pick<TargetVersions, 'agreement' | 'incoming'>,
): boolean {
  const { agreement, incoming, inGit } = target;
  const failing =
    (agreement === 'failed' || incoming?.reason) && incoming?.freight;
  return (
    agreement === 'notSynced' ||
    (typeof failing === 'string' &&
      inGit?.freight.includes(failing) === false &&
      hasOtherVersionInGit(target))
  );
}

/** Whether git has another version than the target was given. False if either is unknown. */
function hasOtherVersionInGit(target: TargetRecord): boolean {
  const { inGit, given, workloads, report } = target;
  if (workloads.some(it => it.inGit && !isSameVersion(it.inGit, it.version))) {
    return true;
  }
  if (!inGit) {
    // Without the pods, a workload's version is that of the last sync.
    const isReplaced = ({ version: { freight } }: OwnWorkload) =>
      freight !== undefined && given?.freight.includes(freight) === false;
    return workloads.some(
      it =>
        it.outOfSync &&
        !it.inGit &&
        (it.outOfSync === 'behind' || isReplaced(it)),
    );
  }

  if (!given || isOverridden(report)) {
    return false;
  }
  // If neither value matches known freight, they may be two spellings of one version, so they
  // do not count as different.
  return inGit.value === undefined
    ? inGit.freight.some(id => !given.freight.includes(id))
    : given.value === undefined;
}

/** Adds rollout progress to the version, from one of its workloads: a failing one, if any. */
function withProgress(
  { workloads }: TargetRecord,
  version: OneVersion,
): TargetVersions['incoming'] {
  const all = workloads
    .filter(it => isRolling(it) && isSameVersion(it.version, version))
    .map(it => ({ ...version, ...summarizeNewest(it, it.pods) }));
  return all.find(it => it.reason) ?? all.at(0) ?? version;
}
