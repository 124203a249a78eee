import {
  allReports,
  MAX_RELEASE_AGE_MS,
  OTHER_CHANGE,
  hasPassed,
  runningOn,
} from '../execution/lifecycle';
import {
  findAtLanding,
  findLatestRelease,
  hasOrigin,
  isSameFailure,
  listHealthFailures,
  listReleases,
  PresentFailure,
  Release,
} from '../execution/releases';
import { formatList, parenthetical, personName } from '../lib/sentences';
import { own } from '../lib/own';
import { compareInstants, toMillis } from '../lib/time/instant';
import { FreightWithStatus, RollbackEvidence } from '../model';
import { driftedTargets, failingEdit, outsideChangeIn } from '../rules/desired';
import { rolledBackBy } from '../rules/rollbackMarks';
import { displayVersion, setNameIn } from '../versions';
import { StageFacts } from './stageFacts';

/** A failure whose cause is in question. */
export interface Failure extends Pick<RollbackEvidence, 'cause' | 'since'> {
  /** The release that it concerns. Defaults to the stage's latest. */
  release?: Release;
}

export interface Suspect {
  /**
   * `older`: it was there at the landing. `workload`: the deployment tool
   * is blocked, or names only what is not ours. `change`: git or the cluster has another version.
   */
  kind: 'older' | 'workload' | 'commit' | 'missing' | 'change' | 'version';
  /** One sentence. */
  evidence: string;
  /** The freight that the failure began with. */
  freight?: string[];
  commits?: string[];
  resources?: string[];
  /** Whether the change came after the failure, as an attempt to end it. */
  isLate?: boolean;
  /** Why the evidence against the version is not enough for a policy. */
  doubt?: string;
}

/** A promotion that left no trace explains only a failure that follows it soon. */
const AFTERMATH_MS = 60 * 60_000;

interface Inquiry extends Failure {
  facts: StageFacts;
  release: Release | undefined;
  /** The failures of health that need an explanation. */
  failing: PresentFailure[];
}

/** Returns the suspects of a failure, best first, each with its evidence. */
export function findSuspects(facts: StageFacts, failure: Failure): Suspect[] {
  const release = failure.release ?? findLatestRelease(facts);
  const { state = '' } = release?.landing?.rollout ?? {};
  if (failure.cause === 'promotion' && ['pending', 'blocked'].includes(state)) {
    const evidence =
      'The deployment tool was waiting for something other than the version.';
    return [{ kind: 'workload', evidence }];
  }
  const present = listHealthFailures(facts);
  const isOlder = (it: PresentFailure) => findAtLanding(release?.landing, it);
  // Beside an older failure, pods that are starting are no further failure.
  const further = present.filter(
    it => !isOlder(it) && (it.isFalse || !present.some(isOlder)),
  );
  const failing = further.length > 0 ? further : present;
  const inquiry: Inquiry = { ...failure, facts, release, failing };
  // Tasks start only once the stage has been healthy with the version.
  const isOfTasks = ['verification', 'tasks'].includes(failure.cause);
  const older =
    further.length === 0 &&
    !isOfTasks &&
    !(failure.cause !== 'health' && hasFailedToApply(facts, release)) &&
    suspectOlder(inquiry);
  const commit = !isOfTasks && suspectCommit(inquiry);
  return [
    !older && commit,
    failure.cause === 'health' && suspectChange(inquiry),
    !failing.some(isMissing) && older,
    older && commit,
    !isOfTasks && !commit && suspectOthers(inquiry),
    !older && suspectVersion(inquiry),
    suspectEarlierCommit(inquiry),
  ].flatMap(it => it || []);
}

/**
 * Whether going back addresses a failure: the version is the first suspect, or
 * the failure began with an earlier release, which the way back may also undo.
 */
export function blamesRelease([first]: Suspect[]): boolean {
  return first?.freight !== undefined;
}

/**
 * Explains why the way back may be no better. It was failing when it left, and
 * the stage has no failure beyond that one, or that failure has since ended.
 */
export function findDoubtAbout(
  facts: StageFacts,
  wayBack: readonly FreightWithStatus[],
): string | undefined {
  const present = listHealthFailures(facts);
  const release = findLatestRelease(facts);
  for (const freight of wayBack) {
    const verified = own(freight.status.verifiedIn, facts.name);
    // The first promotion has replaced the baseline.
    const left =
      (verified ? verified.leftWith : release?.landing?.failing) ?? [];
    const isOnlyFurther =
      left.every(it => present.some(other => isSameFailure(it, other))) &&
      (hasFailedToApply(facts, release) ||
        present.some(
          it => it.isFalse && !left.some(other => isSameFailure(it, other)),
        ));
    if (left.length > 0 && !isOnlyFurther) {
      const detail = parenthetical(left[0].message);
      return `${displayVersion(
        freight,
      )} was failing when it was replaced${detail}.`;
    }
  }
  return undefined;
}

/** Says that the stage's release is a rollback, and so no suspect. */
export function describeFutileRollback(facts: StageFacts): string | undefined {
  const release = findLatestRelease(facts);
  if (!release?.promotion || !isCompletedRollback(release)) {
    return undefined;
  }
  const { promotion, run, landing } = release;
  const hasRecovered =
    run?.state === 'Succeeded' &&
    !listHealthFailures(facts).some(it => findAtLanding(landing, it));
  if (hasRecovered) {
    return undefined;
  }
  const { trigger, requestedBy } = promotion;
  const who = trigger === 'policy' ? 'a policy' : personName(requestedBy);
  const from = setNameIn(facts, rolledBackBy(promotion));
  return landing?.failing.length === 0 &&
    promotion.landing &&
    run?.deploy === 'Failed'
    ? `Rolled back by ${who}, from ${from}, which was running. If that was better, promote it again.`
    : `Rolled back by ${who}, from ${from}, and still failing.`;
}

/** Whether a rollback has reached a target, or can no longer be expected to. */
function isCompletedRollback({ isRollback, run, arrived, problem }: Release) {
  return (
    isRollback &&
    run !== undefined &&
    (run.deploy !== 'Progressing' || arrived.length > 0 || !!problem)
  );
}

/** An older failure of health does not explain a failed hook or sync. */
function hasFailedToApply(facts: StageFacts, release: Release | undefined) {
  const reports = facts.targets
    .flatMap(({ state }) => (state ? allReports(state) : []))
    .filter(it => release?.subject.freight.includes(it.freight ?? ''));
  return reports.some(it => it.phase === 'Failed' && !it.unhealthySince);
}

function suspectOlder(inquiry: Inquiry): Suspect | undefined {
  const { facts, release, failing } = inquiry;
  if (!release || failing.length === 0) {
    return undefined;
  }
  const began = failing.map(
    it => findAtLanding(release.landing, it)?.beganWith,
  );
  const resources = [...new Set(failing.flatMap(it => it.resource ?? []))];
  const subject =
    resources.length > 1
      ? `${formatList(resources)} were`
      : `${resources.at(0) ?? 'It'} was`;
  const version = setNameIn(facts, release.subject.freight);
  const isFromRelease = began.every(Boolean) && !isCompletedRollback(release);
  return {
    kind: 'older',
    resources,
    doubt: findDoubt({ ...inquiry, release }),
    evidence: `${subject} already failing before ${version} was released.`,
    freight: isFromRelease ? [...new Set(began.flatMap(it => it!))] : undefined,
  };
}

function suspectChange({ facts, release, failing, since }: Inquiry) {
  const outside = outsideChangeIn(facts);
  const isAffected = (name: string) =>
    failing.length === 0 || failing.some(it => (it.target ?? name) === name);
  const drift = driftedTargets(facts).find(
    ({ name, report }) =>
      isAffected(name) &&
      !release?.subject.freight.some(id => id === report.freight) &&
      // A target that the release has yet to reach has not been changed.
      (report.drift || report.expected),
  );
  const changedAt = outside?.change.committedAt ?? drift?.report.receivedAt;
  if (changedAt === undefined || (!outside && isShared(failing))) {
    return undefined;
  }
  return {
    kind: 'change',
    evidence: drift
      ? `${drift.name || facts.name} reports ${
          drift.report.revision
        }, so the cause may be another version.`
      : 'Git has a change that no promotion made.',
    isLate: compareInstants(since, changedAt) < 0,
  } satisfies Suspect;
}

function suspectCommit({ facts, failing }: Inquiry): Suspect | undefined {
  // No commit explains an image that was set in the cluster.
  const commits = failing.flatMap(({ condition, target }) =>
    failingEdit(facts, target) ? [] : condition?.diagnosis?.commits ?? [],
  );
  return commits.length > 0
    ? {
        kind: 'commit',
        evidence: 'The cause may be a change that this pipeline did not make.',
        commits: [...new Set(commits)],
      }
    : undefined;
}

function suspectOthers({ failing }: Inquiry): Suspect | undefined {
  if (failing.some(isMissing)) {
    const evidence =
      'A resource was deleted, so the version may not be the cause.';
    return { kind: 'missing', evidence };
  }
  const certain = failing.filter(({ isFalse }) => isFalse);
  const isOther =
    isShared(failing) ||
    (certain.length > 0 &&
      certain.every(
        ({ condition, report }) =>
          condition?.reason === OTHER_CHANGE || report?.diagnosis?.afterChange,
      ));
  return isOther
    ? {
        kind: 'workload',
        evidence: 'The cause may be a change that this pipeline did not make.',
      }
    : undefined;
}

function isMissing({ condition }: PresentFailure): boolean {
  return condition?.diagnosis?.missing === true;
}

/** Whether every workload that fails may belong to another component. */
function isShared(failing: PresentFailure[]): boolean {
  return (
    failing.some(it => it.isShared) &&
    failing.every(it => it.isShared || !it.isFalse)
  );
}

function suspectVersion(inquiry: Inquiry): Suspect | undefined {
  const { facts, release, cause, since, failing } = inquiry;
  if (!release?.landing || isCompletedRollback(release)) {
    return undefined;
  }
  if (release.isRollback) {
    return suspectPrevious(inquiry);
  }
  const { landing, run, promotion, subject } = release;
  const releasedAt = run?.finishedAt ?? promotion?.finishedAt ?? landing.at;
  const isUntraced =
    landing.uncertain &&
    !failing.some(it => subject.freight.includes(it.condition?.freight ?? ''));
  const age = toMillis(since) - toMillis(releasedAt);
  if (
    cause === 'health' &&
    (isUntraced
      ? since < release.since || age > AFTERMATH_MS
      : age >= MAX_RELEASE_AGE_MS)
  ) {
    // The release before an untraced one may still be the cause.
    return isUntraced ? suspectPrevious(inquiry) : undefined;
  }
  return {
    kind: 'version',
    evidence: `It began after ${setNameIn(
      facts,
      subject.freight,
    )} was released.`,
    freight: subject.freight,
    doubt: findDoubt({ ...inquiry, release }),
  };
}

function suspectPrevious(inquiry: Inquiry): Suspect | undefined {
  const all = listReleases(inquiry.facts);
  const release = all
    .slice(all.indexOf(inquiry.release!) + 1)
    .find(it => it.landing);
  return release && suspectVersion({ ...inquiry, release });
}

function findDoubt({
  facts,
  release,
  cause,
  failing,
}: Inquiry & { release: Release }) {
  const { run, subject } = release;
  if (cause !== 'health') {
    const wasRestricted = facts.tasks.some(
      it => it.runId === run?.id && it.state === 'Failed' && it.readOnly,
    );
    return wasRestricted
      ? 'The task ran read-only, so the version may not be the cause.'
      : undefined;
  }
  if (!run) {
    return undefined;
  }
  if (!hasPassed(run.deploy)) {
    return 'It has not been healthy since it was deployed, and may still be starting.';
  }
  const origins = facts.current
    .map(({ origin }) => origin)
    .filter(origin => hasOrigin(facts, subject.freight, origin));
  const behind = facts.targets.filter(
    ({ state }) =>
      state &&
      !origins.some(it => subject.freight.includes(runningOn(state, it) ?? '')),
  );
  const findBehind = ({ target }: PresentFailure) =>
    behind.find(({ name }) => (target ?? name) === name);
  const certain = failing.filter(({ isFalse }) => isFalse);
  return certain.length > 0 && certain.every(findBehind)
    ? `${
        findBehind(certain[0])!.name
      } has not deployed this version, so the cause may be another one.`
    : undefined;
}

/** Lists the commits that were suspected of the failure when the version landed, or else came with it. */
export function listEarlierCommits(
  release: Release | undefined,
  { type, since, condition }: PresentFailure,
): string[] {
  const { at = '', commits = {} } = release?.landing ?? {};
  // A search from a later release also finds commits on which the stage was healthy.
  const known = since <= at ? own(commits, type) : undefined;
  return known ?? condition?.diagnosis?.earlierCommits ?? [];
}

function suspectEarlierCommit({
  release,
  failing,
}: Inquiry): Suspect | undefined {
  const commits = failing.flatMap(it => listEarlierCommits(release, it));
  const unique = [...new Set(commits)];
  const names = formatList(unique.map(it => it.slice(0, 8)));
  return unique.length > 0
    ? {
        kind: 'commit',
        evidence: `${
          unique.length > 1 ? 'Commits' : 'Commit'
        } ${names}, which no promotion made, may be the cause.`,
        commits: unique,
      }
    : undefined;
}
