import { Condition } from '../../model';
import {
  BoardCanary,
  Canary,
  CanaryAction,
  canaryKey,
  hasCanaryDetails,
} from '../../model/canary';
import {
  compareReference,
  imagesIn,
  parseReference,
  selectsVersion,
} from '../../versions';
import { hasPassed, reportAbout } from '../lifecycle';
import { findLatestRelease, Release } from './releases';
import { StageRecords } from './stageRecords';

/** An unfinished Rollout, related to the latest release of its stage. */
export interface StageCanary extends Omit<BoardCanary, 'blocker'> {
  /** The conditions that report it, the most recently observed first. */
  conditions: Condition[];
  /** The unfinished release that it belongs to. Absent for a later change. */
  release?: Release;
  /** The action that it needs, even if only Argo CD can run it. */
  awaits?: CanaryAction;
}

const AWAITED: Partial<Record<Canary['state'], CanaryAction>> = {
  paused: 'continue',
  inconclusive: 'continue',
  suspended: 'continue',
  aborted: 'retry',
  degraded: 'retry',
};

/** Lists the unfinished Rollouts of a stage, except those that a release is replacing. */
export function listCanaries(
  records: StageRecords & { external?: boolean },
): StageCanary[] {
  const reported = records.conditions
    .filter(it => it.diagnosis?.canaries)
    .sort((a, b) => b.observedAt.localeCompare(a.observedAt))
    .flatMap(condition =>
      condition.diagnosis!.canaries!.map(canary => ({ canary, condition })),
    );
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
  records: StageRecords & { external?: boolean },
  canary: StageCanary,
): StageCanary | undefined {
  const latest = findLatestRelease(records);
  if (!latest || !rollsOut(records, canary, latest)) {
    const isReplaced =
      latest?.state === 'open' &&
      latest.pullRequests.length === 0 &&
      !latest.problem &&
      !hasArrived(latest, canary) &&
      !isReportedAbout(records, canary, latest);
    return isReplaced
      ? undefined
      : { ...canary, awaits: AWAITED[canary.state] };
  }
  const release = hasArrived(latest, canary) ? undefined : latest;
  // While a rollback waits for anything, the bad version keeps serving.
  const mustFinish =
    release?.isRollback && !['progressing', 'degraded'].includes(canary.state);
  const awaits = mustFinish ? 'finish' : AWAITED[canary.state];
  const isSteerable =
    hasCanaryDetails(canary) && !canary.isReadOnly && !records.external;
  return {
    ...canary,
    freight: latest.subject.freight,
    release,
    awaits,
    ...(isSteerable && { action: awaits }),
  };
}

function hasArrived({ run, arrived }: Release, { target }: StageCanary) {
  return (
    hasPassed(run?.deploy ?? 'Pending') && (!target || arrived.includes(target))
  );
}

/** The images decide. Without one to compare, the Rollout must be as the release's sync left it. */
function rollsOut(
  records: StageRecords,
  canary: StageCanary,
  release: Release,
): boolean {
  const wanted = imagesIn(
    records.freight.filter(({ id }) => release.subject.freight.includes(id)),
  );
  const known = imagesIn(records.freight);
  const matches = (canary.images ?? [])
    .map(parseReference)
    .flatMap(image => wanted.map(it => compareReference(image, it, { known })))
    .filter(it => it !== 'unrelated');
  return matches.length > 0
    ? matches.some(selectsVersion)
    : !canary.isOutOfSync && isReportedAbout(records, canary, release);
}

function isReportedAbout(
  { targets }: StageRecords,
  { target }: StageCanary,
  { run, subject }: Release,
): boolean {
  const own = targets.filter(({ name }) => (target ?? name) === name);
  return own.length === 0
    ? run !== undefined
    : own.every(
        ({ state }) =>
          state && subject.freight.some(id => reportAbout(state, id)),
      );
}
