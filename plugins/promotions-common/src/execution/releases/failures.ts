import {
  RollbackEvidence,
  RollbackTrigger,
  StageRun,
  TargetReport,
} from '../../model';
import { hasPassed } from '../lifecycle';
import { hasRolloutFailed } from '../steps/landing';
import { reportAbout } from '../../serving';
import {
  APPLIED,
  findAtLanding,
  listApplyFailures,
  listHealthFailures,
  PresentFailure,
} from './healthFailures';
import {
  findLatestRelease,
  hasOrigin,
  listReleases,
  Release,
} from './releases';
import { StageRecords } from './stageRecords';
import { classifyAttempt } from '../attempts/classifyAttempt';

/** Something that fails in a stage now. It says nothing about the cause. */
export interface Failure extends Pick<RollbackEvidence, 'cause' | 'since'> {
  /**
   * `notReady`: pods are starting, or the service does not respond.
   * `retrying`: the deployment tool has started another attempt.
   * `blocked`: the tool is paused or down, or cannot apply another change.
   */
  state: 'failed' | 'notReady' | 'retrying' | 'blocked';
  /** The release that has failed or, for health, the latest that has landed. */
  release: Release;
  message?: string;
  /** The values of `rollbackOn` that cover it. */
  triggers: RollbackTrigger[];
  /** The checks that show it, without older ones if there is a newer one. */
  checks: PresentFailure[];
  /** Whether all those checks were failing when the release landed. */
  isOlder: boolean;
}

type Found = Omit<Failure, 'checks' | 'isOlder'>;

/** Lists the failures of a stage: of runs, of promotions, of health, and to apply git. */
export function listFailures(records: StageRecords): Failure[] {
  const landed = listReleases(records).filter(({ landing }) => landing);
  const newestFirst = [...landed].sort((a, b) =>
    b.landing!.at.localeCompare(a.landing!.at),
  );
  const [latest] = newestFirst;
  if (!latest) {
    return [];
  }
  // The health check of a step is about the origin of its promotion.
  const { freight } = listHealthFailures(records).at(0)?.condition ?? {};
  const { origin = '' } = records.freight.find(it => it.id === freight) ?? {};
  const checked = newestFirst.find(({ subject }) =>
    hasOrigin(records, subject.freight, origin),
  );
  const ofReleases = [
    ...landed.map(it => it.run && findRunFailure(records, it, it.run)),
    ...landed
      .filter(it => !it.run && !isReplaced(records, it))
      .map(it => findPromotionFailure(records, it)),
  ]
    .flatMap(it => (it ? withChecks(records, it) : []))
    // Ignore a failure that predates a release that is still in progress. The stage was
    // already failing, so it does not show that the new version has failed to deploy.
    .filter(it => !it.isOlder || it.release.run?.state !== 'Progressing');
  return [
    ...ofReleases,
    ...findHealthFailure(records, checked ?? latest),
    ...findApplyFailure(records, latest),
  ];
}

/** When the stage began to fail. An older failure began before its release. */
export function findStart({ since, checks, isOlder }: Failure): string {
  const older = isOlder ? checks.map(it => it.unhealthySince ?? it.since) : [];
  return [since, ...older].sort()[0];
}

/** Whether the deployment tool cannot apply a change that came after the release. */
export function isApplyFailure({ checks }: Failure): boolean {
  return checks.some(({ type }) => type === APPLIED);
}

/** Whether a sync, a hook or an apply of the release has failed, and not only its health. */
export function hasFailedToApply(records: StageRecords, release: Release) {
  return listReports(records, release).some(
    it => it.phase === 'Failed' && !it.unhealthySince,
  );
}

/** Whether a later release of its origin has landed, which gets its chance first. */
function isReplaced(records: StageRecords, release: Release): boolean {
  return records.freight.some(
    ({ id, origin }) =>
      release.subject.freight.includes(id) &&
      findLatestRelease(records, origin) !== release,
  );
}

function listReports({ targets }: StageRecords, { subject }: Release) {
  return targets.flatMap(({ state }) =>
    subject.freight.flatMap(id => (state && reportAbout(state, id)) ?? []),
  );
}

function findRunFailure(
  records: StageRecords,
  release: Release,
  run: StageRun,
): Found | undefined {
  const reports = listReports(records, release).filter(
    it => it.receivedAt >= (run.redeployment?.startedAt ?? ''),
  );
  const deployment = {
    release,
    cause: 'deployment' as const,
    triggers: ['deployment' as const],
  };
  const notBefore = (time: string) =>
    [time, run.redeployment?.at ?? run.startedAt].sort()[1];
  // If a new attempt fails too, the failure counts from the first.
  const [firstAt] = reports.flatMap(it => it.failedSince ?? []).sort();
  const failure = classifyAttempt({ run });
  if (run.state === 'Failed' && failure?.isAborted === false) {
    const { finishedAt: since = run.startedAt, message } = run;
    const cause = failure.what;
    const failed = { release, state: 'failed' as const, since, message };
    return cause === 'deployment'
      ? {
          ...failed,
          ...deployment,
          since: firstAt && run.round === 1 ? notBefore(firstAt) : since,
        }
      : { ...failed, cause, triggers: ['verification'] };
  }
  if (run.state !== 'Progressing' || hasPassed(run.deploy)) {
    return undefined;
  }
  // An unhealthy deployment fails the run only after the grace period. List the
  // failure already, if too few other targets remain.
  const unhealthy = reports.findLast(it => it.unhealthySince);
  if (unhealthy && hasTooManyFailed(records, release)) {
    const { unhealthySince, message = 'It is not ready' } = unhealthy;
    const since = notBefore(unhealthySince!);
    return { ...deployment, state: 'failed', since, message };
  }
  return reports.some(it => it.failedSince && it.phase === 'Started')
    ? { ...deployment, state: 'retrying', since: firstAt }
    : undefined;
}

function hasTooManyFailed(records: StageRecords, release: Release): boolean {
  const { targets, requiredTargets = targets.length } = records;
  const failed = targets.filter(target =>
    listReports({ ...records, targets: [target] }, release).some(hasFailed),
  );
  return targets.length - failed.length < requiredTargets;
}

function hasFailed({ phase }: TargetReport): boolean {
  return phase === 'Failed';
}

function findPromotionFailure(
  records: StageRecords,
  release: Release,
): Found | undefined {
  const { promotion, landing, state } = release;
  if (
    !promotion ||
    state !== 'interrupted' ||
    !classifyAttempt({ promotion })
  ) {
    return undefined;
  }
  const { finishedAt: since = promotion.createdAt, message } = promotion;
  const { rollout } = landing!;
  const reports = listReports(records, release);
  const found = { release, cause: 'promotion' as const, since, message };
  if (!rollout && !reports.some(it => hasFailed(it) || it.failedSince)) {
    return { ...found, state: 'failed', triggers: ['steps'] };
  }
  const deployment = { ...found, triggers: ['deployment' as const] };
  if (rollout?.state === 'pending' || rollout?.state === 'blocked') {
    return { ...deployment, state: 'blocked' };
  }
  // A deployment tool can try again after the step has given up.
  const later = reports.filter(it => it.receivedAt > since);
  const hasDeployed = ({ phase, freight, running }: TargetReport) =>
    phase === 'Succeeded' || running === freight;
  if (later.length > 0 && reports.every(hasDeployed)) {
    return undefined;
  }
  const isRetrying =
    later.length > 0 &&
    !reports.some(hasFailed) &&
    (!rollout || hasRolloutFailed(rollout));
  return { ...deployment, state: isRetrying ? 'retrying' : 'failed' };
}

function findHealthFailure(records: StageRecords, release: Release): Failure[] {
  const { checks, isOlder } = selectChecks(records, release);
  const unhealthy = checks.filter(it => it.unhealthySince);
  const [first] = (unhealthy.length > 0 ? unhealthy : checks)
    .map(it => ({ ...it, since: it.unhealthySince ?? it.since }))
    .sort((a, b) => a.since.localeCompare(b.since));
  if (!first) {
    return [];
  }
  // The same check can report both a failure from before the release and a new
  // one. Date the new one from `furtherSince`, when it was first seen.
  const { furtherSince = first.since } = release.landing!;
  return [
    {
      release,
      cause: 'health',
      state: unhealthy.length > 0 ? 'failed' : 'notReady',
      since: [first.since, furtherSince].sort()[1],
      message: first.message,
      triggers: ['health'],
      checks,
      isOlder,
    },
  ];
}

/**
 * Finds a failure to apply git after the release was deployed. Until then, such
 * a failure counts as a failure of the release itself.
 */
function findApplyFailure(records: StageRecords, release: Release): Failure[] {
  // Ignore reports from before the run. If Helm has already restored the version that a
  // rollback returns to, it sends no new report, and the old failure remains stored.
  const checks = listApplyFailures(records).filter(
    ({ report }) =>
      !report || report.receivedAt > (release.run?.startedAt ?? ''),
  );
  const { since, message } = checks.at(0) ?? {};
  return since && hasPassed(release.run?.deploy ?? 'Pending')
    ? [
        {
          release,
          cause: 'deployment',
          state: 'blocked',
          since,
          message,
          triggers: [],
          checks,
          isOlder: false,
        },
      ]
    : [];
}

function withChecks(records: StageRecords, found: Found): Failure {
  const { release, triggers } = found;
  // Tasks start only once the stage is healthy, so no health check explains their failure.
  if (triggers.includes('verification')) {
    return { ...found, checks: [], isOlder: false };
  }
  const selected = selectChecks(records, release);
  // An older failure of health does not explain a failed hook or sync.
  if (hasFailedToApply(records, release)) {
    return { ...found, ...selected, isOlder: false };
  }
  const isUnhealthy =
    triggers.includes('deployment') &&
    selected.checks.some(it => it.unhealthySince);
  return {
    ...found,
    ...selected,
    triggers: isUnhealthy ? [...triggers, 'health'] : triggers,
  };
}

/** Returns the checks that have begun to fail since a release landed, or else the older ones. */
export function selectChecks(records: StageRecords, { landing }: Release) {
  const present = listHealthFailures(records);
  const isOlder = (it: PresentFailure) => findAtLanding(landing, it);
  // If the stage was already failing at the landing, a new failure counts only
  // once it is unhealthy, and not while pods are merely starting.
  const further = present.filter(
    it => !isOlder(it) && (it.unhealthySince || !present.some(isOlder)),
  );
  return further.length > 0
    ? { checks: further, isOlder: false }
    : { checks: present, isOlder: present.length > 0 };
}
