import { Condition, Freight, TargetReport } from '../../model';
import {
  BoardCanary,
  Canary,
  CanaryAction,
  canaryKey,
  hasCanaryDetails,
} from '../../model/canary';
import {
  commitOf,
  compareReference,
  imagesIn,
  parseReference,
  selectsVersion,
} from '../../versions';
import { hasPassed } from '../lifecycle';
import { readServing, reportAbout } from '../../serving';
import { findLatestRelease, Release } from './releases';
import { StageRecords } from './stageRecords';

/** An unfinished Rollout, related to the latest release of its origin. */
export interface StageCanary extends Omit<BoardCanary, 'blocker'> {
  /** The conditions that report it, the most recently observed first. */
  conditions: Condition[];
  /** The unfinished release that it belongs to. Absent for a later change. */
  release?: Release;
  /** Whether it rolls out something else than the latest release. */
  isOtherVersion?: boolean;
  /** Set even if only Argo CD can run it. */
  requiredAction?: CanaryAction;
}

type Records = StageRecords & { external?: boolean };

const REQUIRED_ACTIONS: Partial<Record<Canary['state'], CanaryAction>> = {
  paused: 'continue',
  inconclusive: 'continue',
  suspended: 'continue',
  aborted: 'retry',
  degraded: 'retry',
};

/** Lists the unfinished Rollouts of a stage, except those that a release is about to replace. */
export function listCanaries(records: Records): StageCanary[] {
  const reported = readServing(records).canaries;
  const keys = [...new Set(reported.map(it => canaryKey(it.canary)))].sort();
  return keys.flatMap(key => {
    const same = reported.filter(it => canaryKey(it.canary) === key);
    const conditions = same.map(it => it.condition);
    const only = records.targets.length === 1 ? records.targets[0] : undefined;
    const target = conditions.find(it => it.target)?.target ?? only?.name;
    const canary = { ...same[0].canary, target, conditions };
    return relateToRelease(records, canary) ?? [];
  });
}

function relateToRelease(
  records: Records,
  canary: StageCanary,
): StageCanary | undefined {
  const { origin } =
    records.freight.find(it => compareImages(canary, [it]) !== 'unrelated') ??
    {};
  const latest = findLatestRelease(records, origin);
  const unrelated = {
    ...canary,
    requiredAction: REQUIRED_ACTIONS[canary.state],
  };
  if (!latest) {
    return unrelated;
  }
  const release = hasArrived(latest, canary) ? undefined : latest;
  const { isSynced, isMatch, isCertain } = compareRelease(
    records,
    canary,
    latest,
  );
  const isReplaced =
    release?.state === 'open' &&
    release.pullRequests.length === 0 &&
    !release.problem &&
    (isSynced
      ? canary.isSyncing && !isMatch
      : !(release.isRollback ? isCertain : isMatch));
  if (isReplaced || !isMatch) {
    return isReplaced ? undefined : { ...unrelated, isOtherVersion: true };
  }
  // While the Rollout of a rollback is paused, the bad version keeps serving. So
  // the action is to finish it, and not to continue step by step.
  const mustFinish =
    release?.isRollback && !['progressing', 'degraded'].includes(canary.state);
  const requiredAction = mustFinish ? 'finish' : unrelated.requiredAction;
  const canRunAction =
    hasCanaryDetails(canary) &&
    !canary.isReadOnly &&
    !records.external &&
    !(canary.cannotRetry && requiredAction === 'retry') &&
    // A full promotion of the wrong revision would ship the bad version.
    (isCertain || !mustFinish);
  return {
    ...canary,
    freight: latest.subject.freight,
    release,
    requiredAction,
    ...(canRunAction && { action: requiredAction }),
  };
}

function hasArrived({ run, arrived }: Release, { target }: StageCanary) {
  return (
    hasPassed(run?.deploy ?? 'Pending') && (!target || arrived.includes(target))
  );
}

/**
 * Whether the Rollout's newest revision is that of a release. Its images prove that
 * only if no other version has them: versions can differ in just their chart.
 */
function compareRelease(
  records: StageRecords,
  canary: StageCanary,
  release: Release,
) {
  const isMember = ({ id }: Freight) => release.subject.freight.includes(id);
  const images = compareImages(canary, records.freight.filter(isMember));
  const isUnique = records.freight.every(
    it => isMember(it) || compareImages(canary, [it]) !== 'same',
  );
  const reports = listReports(records, canary, release);
  const isReported = reports?.every(Boolean) ?? release.run !== undefined;
  // A target's report is stored just before the condition from the same probe, so the
  // canary can still describe the previous sync. Check that both are about the same one.
  const isSynced =
    isReported && (reports ?? []).every(it => isSameSync(canary, it!));
  const isAsInGit = images !== 'other' && !canary.isOutOfSync;
  return {
    isSynced,
    isMatch: images === 'same' || (isReported && isAsInGit),
    isCertain: (images === 'same' && isUnique) || (isSynced && isAsInGit),
  };
}

/** The images are the same if the Rollout has each one of the freight that it uses at all. */
function compareImages({ images = [] }: Canary, freight: readonly Freight[]) {
  const used = imagesIn(freight)
    .map(wanted =>
      images
        .map(image => compareReference(parseReference(image), wanted))
        .filter(it => it !== 'unrelated'),
    )
    .filter(matches => matches.length > 0);
  if (used.length === 0) {
    return 'unrelated';
  }
  return used.every(it => it.some(selectsVersion)) ? 'same' : 'other';
}

/** Returns the report of each of its targets about the release, or undefined if it has no target. */
function listReports(
  { targets }: StageRecords,
  { target }: StageCanary,
  { subject }: Release,
) {
  const own = targets.filter(({ name }) => (target ?? name) === name);
  return own.length === 0
    ? undefined
    : own.map(
        ({ state }) =>
          state &&
          subject.freight.map(id => reportAbout(state, id)).find(Boolean),
      );
}

function isSameSync({ syncedRevisions }: Canary, { revision }: TargetReport) {
  const commit = commitOf(revision ?? '');
  return !commit || !syncedRevisions || syncedRevisions.includes(commit);
}
