import {
  HeldVersions,
  OneVersion,
  TargetReport,
  TargetState,
  TargetVersions,
} from '../model';
import { targetHealth } from '../model/targetHealth';
import { findInGit, isReplacedIn } from './git';
import { toHeld } from './held';
import { identifyImages } from './images';
import {
  collectWorkloads,
  findUnreadWorkloads,
  listLeftovers,
  selectConditions,
} from './observations';
import { listServing, OwnWorkload, selectOwnWorkloads } from './pods';
import { findApplied, findOriginReport, reportAbout } from './reports';
import { VersionFacts } from './versionFacts';

/** The four facts of one origin on one target, and what they were read from. */
export interface TargetRecord extends Omit<
  TargetVersions,
  'agreement' | 'incoming'
> {
  report?: TargetReport;
  workloads: OwnWorkload[];
  /** The freight that was healthy before an attempt that has not succeeded, and so is a way back. */
  previous?: string;
  /** Whether the tool's health also covers workloads of other origins or components. */
  hasNeighbors: boolean;
  /** Set while the deployment tool calls the workloads healthy. */
  healthySince?: string;
  /** When the images of its pods last confirmed its report. */
  confirmedAt?: string;
  /** Whether the tool also lists an image of another version. */
  hasMixedImages: boolean;
  /** The workloads that git no longer has, if their pods have another version of the origin. */
  outdatedLeftovers: string[];
}

/** @param target - undefined in a stage without targets */
export function readTarget(
  facts: VersionFacts,
  origin: string,
  target: VersionFacts['targets'][number] | undefined,
): TargetRecord {
  const { name, state } = target ?? {};
  const report = state && findOriginReport(state, origin);
  const applied = state && findAppliedVersion(facts, state, origin);
  const conditions = selectConditions(facts.conditions, facts.targets, name);
  const all = collectWorkloads(conditions);
  const workloads = selectOwnWorkloads(facts, origin, all, {
    report,
    applied: applied?.freight,
  });
  const areSeen = workloads.length > 0 && workloads.every(it => it.state);
  const isIdle = areSeen && workloads.every(it => it.state === 'idle');
  const unread = findUnreadWorkloads(conditions);
  const isOutdated = (image: string) => {
    const version = identifyImages(facts, origin, [image], [applied?.freight]);
    return version && version.freight !== applied?.freight;
  };
  const isOutOfSync = workloads.some(it => it.outOfSync);
  return {
    target: name,
    origin,
    promoted: facts.current.find(it => it.origin === origin)?.freight,
    inGit:
      selectOrigin(facts, origin, findInGit(facts.desired, name)) ??
      (areSeen ? readTargetState(workloads) : undefined),
    given: toHeld(areSeen ? workloads.map(it => it.version) : [applied ?? {}]),
    serving: areSeen ? listServing(workloads) : undefined,
    ...(unread && { unread }),
    ...(isIdle && { isIdle }),
    ...(isOutOfSync && { isOutOfSync }),
    report,
    workloads,
    previous: report?.running,
    hasNeighbors: all.length > workloads.length,
    confirmedAt: report?.imageMatch === 'confirmed' ? report.at : undefined,
    hasMixedImages: report?.imageMatch === 'mixed',
    healthySince: conditions.find(
      it => it.workloads && targetHealth(it) === 'healthy',
    )?.lastTransitionAt,
    outdatedLeftovers: listLeftovers(
      conditions.filter(it => it.diagnosis?.leftoverImages?.some(isOutdated)),
    ),
  };
}

function findAppliedVersion(
  { desired }: VersionFacts,
  state: TargetState,
  origin: string,
): OneVersion | undefined {
  const given = findApplied(state, origin);
  const inGit = desired.filter(
    it => (it.target ?? state.target) === state.target,
  );
  // If the target names no version, its report assumes the one that a step deployed, and keeps
  // doing so after an outside commit has replaced it. Ignore the report in that case.
  const isObsolete =
    given.freight &&
    reportAbout(state, given.freight)?.diagnosis?.assumed &&
    isReplacedIn(inGit, given.freight);
  return isObsolete ? undefined : given;
}

/**
 * Selects one origin's freight from the versions. If there is none, falls back to the value
 * that matches no freight, since that may belong to any origin.
 */
function selectOrigin(
  { freight: known }: VersionFacts,
  origin: string,
  held: HeldVersions | undefined,
): HeldVersions | undefined {
  const freight = held?.freight.find(id =>
    known.some(it => it.id === id && it.origin === origin),
  );
  return toHeld([freight ? { freight } : { value: held?.value }]);
}

/** Without access to git, the deployment tool says what git has for each workload. */
function readTargetState(workloads: OwnWorkload[]): HeldVersions | undefined {
  const all = workloads.map(it =>
    it.outOfSync || it.isUncompared ? it.inGit : it.version,
  );
  return all.every(it => it !== undefined) ? toHeld(all) : undefined;
}
