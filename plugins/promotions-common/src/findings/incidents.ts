import { listReleases, MIN_ALERT_DELAY_MS } from '../execution/releases';
import { compareInstants, toInstant, toMillis } from '../lib/time/instant';
import { DOWNTIME, Incident } from '../model';
import { FINDINGS, isInGroup } from '../model/findingKinds';
import { targetHealth } from '../model/targetHealth';
import { driftedTargets, outsideChangeIn } from '../rules/desired';
import { nextAlarms, Occurrence } from './alarms';
import { Draft, namesCheck } from './Draft';
import { detailsOf } from './explanations';
import { StageFacts } from './stageFacts';

const MAX_GIT_WAIT_MS = 3_000;

export interface IncidentOptions {
  facts: StageFacts;
  findings: Draft[];
  /** The stored incidents of the stage. */
  incidents: Incident[];
  /** Findings from before this time are recorded without a notification. */
  upgradedAt?: string;
  /** When this backend started. */
  upSince?: string;
  /** Whether git is being read for the changes around a failure. */
  isReadingChanges?: boolean;
  /** Records the incidents without notifications. */
  isMuted?: boolean;
  /** Whether the stored incidents were recorded while muted. */
  wasMuted?: boolean;
  now: Date;
}

/**
 * Selects the findings to notify: those that need a person, once per occurrence.
 * Returns the incidents to store, and when to evaluate the stage again.
 */
export function nextIncidents(options: IncidentOptions) {
  const { facts, findings, upgradedAt, upSince, isMuted, wasMuted, now } =
    options;
  const at = now.toISOString();
  // A problem that began while muted is new to the recipients.
  const known = wasMuted && !isMuted ? [] : options.incidents;
  const open = new Map(
    known
      .filter(it => !it.endedAt && continues(it, options))
      .map(it => [it.key, it]),
  );
  const record = (key: string, finding: Draft, release?: string) => {
    const { freight, since: startedAt = at } = finding;
    if (!open.has(key)) {
      open.set(key, { stage: facts.name, key, freight, release, startedAt });
    }
  };
  const observedUntil = upSince ? toMillis(upSince) + MIN_ALERT_DELAY_MS : 0;
  const dueTimes = findings.flatMap(({ dueAt }) => dueAt ?? []);
  const notify: Occurrence[] = [];
  for (const finding of findings.filter(isNotifiable)) {
    const { key, release } = occurrenceOf(finding, options);
    const { notification } = FINDINGS[finding.kind];
    const isOld =
      upgradedAt !== undefined &&
      [finding.since, releaseBehind(finding, facts)?.since].every(
        since => compareInstants(since ?? upgradedAt, upgradedAt) <= 0,
      );
    // A restart begins the delay of a finding anew, unless Argo CD has measured it.
    const isEarly =
      !isInGroup(finding, 'canary') &&
      (finding.dueAt ?? 0) > toMillis(finding.since ?? at) &&
      observedUntil > now.getTime();
    if (isEarly && !isOld && !open.has(key)) {
      dueTimes.push(observedUntil);
      continue;
    }
    // The alarm names the last change if git answers in time.
    const readUntil = findNoticedAt(finding, facts, at) + MAX_GIT_WAIT_MS;
    if (
      options.isReadingChanges &&
      FINDINGS[finding.kind].failure &&
      readUntil > now.getTime() &&
      !open.has(key)
    ) {
      dueTimes.push(readUntil);
      continue;
    }
    // The end of the promotion decides which version the change has replaced.
    if (notification === 'changed-outside' && isPastPullRequest(facts)) {
      continue;
    }
    // A stall that outlasts the outage is notified then.
    if (notification === 'stage-stalled' && finding.detailOf === 'outage') {
      continue;
    }
    // This would replace the alarm of a failure, which lasts until its checks pass again.
    if (finding.kind === 'healthUnknown' && open.has(DOWNTIME)) {
      continue;
    }
    // After its release, the health of an earlier stage is only shown.
    const isShownOnly =
      notification === 'stage-unhealthy' &&
      !facts.isFinal &&
      (finding.promotionId ?? finding.runId) === undefined;
    const isCovered = findings.some(
      it => it.needs !== 'nobody' && detailsOf(it, findings).includes(finding),
    );
    // Checks that a user has aborted are no failure to report.
    const isAborted =
      notification === 'stage-failed' &&
      releaseBehind(finding, facts)?.run?.abortedBy !== undefined;
    if (!open.has(key) && !isOld && !isShownOnly && !isCovered && !isAborted) {
      notify.push({ finding, key });
    }
    record(key, finding, release);
    if (isInGroup(finding, 'down')) {
      record(DOWNTIME, finding);
    }
  }
  // Steps wait without a new revision, and the fleet's row follows the revision.
  for (const finding of findings.filter(
    it => it.kind === 'waiting' && it.needs !== 'nobody',
  )) {
    record(occurrenceOf(finding, options).key, finding);
  }
  const alarms = nextAlarms(options, isMuted ? [] : notify);
  dueTimes.push(...alarms.dueTimes);
  // These incidents last for a whole release, but a relapse after their end is news.
  alarms.resolved
    .filter(({ end }) => end === 'recovery' || end === 'progress')
    .flatMap(it => it.keys)
    .forEach(key => open.delete(key));
  const ended = options.incidents
    .filter(({ key }) => key === DOWNTIME && !open.has(key))
    .map(it => (it.endedAt ? it : { ...it, endedAt: at }));
  return {
    incidents: [...open.values(), ...ended, ...alarms.incidents],
    notify: alarms.notify.map(it => it.finding),
    resolved: alarms.resolved.map(it => it.end),
    recheckAt: dueTimes.filter(ms => ms > now.getTime()).map(toInstant),
  };
}

/**
 * The other owners also hear of a user's rollback, although it needs nobody.
 * Approvers have one incident per wait instead.
 */
function isNotifiable(finding: Draft): boolean {
  return (
    FINDINGS[finding.kind].notification !== null &&
    finding.needs !== 'approvers' &&
    (finding.needs !== 'nobody' || finding.kind === 'rolledBack')
  );
}

/** Findings with the same key are the same problem to the person who is notified. */
function occurrenceOf(
  finding: Draft,
  { facts }: IncidentOptions,
): Pick<Incident, 'key' | 'release'> {
  const { kind, promotionId, freight, cause } = finding;
  const release = releaseBehind(finding, facts);
  const perRelease = (name: string) =>
    release
      ? { key: `${name}/${release.key}`, release: release.key }
      : { key: name };
  if (isInGroup(finding, 'down')) {
    // A fix that does not help is news, but a rerun of its checks is not.
    return facts.isFinal && release?.isRerun
      ? { key: DOWNTIME }
      : perRelease(DOWNTIME);
  }
  if (isInGroup(finding, 'canary')) {
    return kind === 'rollbackPaused'
      ? perRelease(kind)
      : { key: `${kind}/${finding.occurrence}` };
  }
  if (isInGroup(finding, 'request')) {
    // A request can enter a state again without leaving it for a whole pass.
    const { renewedAt = '' } =
      facts.queue.find(({ id }) => id === promotionId)?.request ?? {};
    return { key: `${kind}/${promotionId ?? freight[0]}/${renewedAt}` };
  }
  // One incident covers all waiting versions, and must not hide a stall or `heldBack`.
  if (kind === 'unproven') {
    return { key: kind };
  }
  switch (FINDINGS[kind].notification) {
    case 'stage-stalled':
      return perRelease('stalled');
    case 'stage-failed':
      return {
        key: `${kind}/${
          promotionId ?? finding.runId ? release?.key : freight[0]
        }`,
      };
    case 'promotion-ended':
      return { key: `ended/${promotionId}` };
    case 'changed-outside':
      return { key: `${kind}/${cause.commits}` };
    case 'stage-unhealthy':
    case 'drift':
      return { key: kind };
    default:
      return { key: `${kind}/${promotionId ?? cause.origin ?? freight[0]}` };
  }
}

/**
 * Whether the running promotion's pull request has been merged or closed. Git
 * can show the merge before the promotion has seen it.
 */
function isPastPullRequest(facts: StageFacts): boolean {
  const { promotion, conditions } = facts;
  const merged = outsideChangeIn(facts)?.change.changeRequest;
  return conditions.some(
    ({ type, status, observedAt, url }) =>
      type === 'PullRequestOpen' &&
      (status === 'False' || (merged && url?.endsWith(`/${merged}`))) &&
      observedAt > (promotion?.startedAt ?? observedAt),
  );
}

/** An interrupted promotion has incidents of its own. */
function releasesOf(facts: StageFacts) {
  return listReleases(facts).filter(it => it.run || it.state !== 'interrupted');
}

function releaseBehind({ promotionId, runId }: Draft, facts: StageFacts) {
  return releasesOf(facts).find(
    ({ subject }) =>
      subject.promotionId === promotionId && subject.runId === runId,
  );
}

/** An incident can outlast its finding, which `Unknown` or a rollout can hide. */
function continues(incident: Incident, options: IncidentOptions): boolean {
  const { key, release } = incident;
  const { facts, findings } = options;
  if (release) {
    return releasesOf(facts).some(it => it.key === release);
  }
  if (key === DOWNTIME) {
    return isStillDown(incident, facts);
  }
  return (
    key === `ended/${facts.lastInterrupted?.id}` ||
    (key === 'drifted' && driftedTargets(facts).length > 0) ||
    findings.some(it => occurrenceOf(it, options).key === key)
  );
}

/** A target that fails long after another has become `Unknown` is a new problem. */
function isStillDown({ startedAt }: Incident, { health }: StageFacts): boolean {
  const failed = health.filter(it => targetHealth(it) !== 'healthy');
  const down = failed.filter(it => targetHealth(it) !== 'unknown');
  return (down.length > 0 ? down : failed).some(
    ({ downSince }) =>
      downSince &&
      toMillis(downSince) <= toMillis(startedAt) + MIN_ALERT_DELAY_MS,
  );
}

/** A controller can date a failure some seconds before a check has seen it. */
function findNoticedAt(
  finding: Draft,
  { conditions }: StageFacts,
  now: string,
): number {
  const { since, dueAt = 0 } = finding;
  const seen = conditions.filter(it => namesCheck(finding, it));
  return Math.max(
    dueAt,
    toMillis(since ?? now),
    ...seen.map(it => toMillis(it.lastTransitionAt)),
  );
}
