import { compareInstants, toInstant, toMillis } from '../lib/time/instant';
import { FindingKind, Incident } from '../model';
import { driftedTargets } from '../rules/desired';
import { healthDueTimes, MIN_ALERT_DELAY_MS } from './checks/health';
import { sourceDueTimes } from './checks/sources';
import { Draft } from './Draft';
import { released } from './released';
import { currentReleases, openReleases, releaseOf } from './releases';
import { StageFacts } from './stageFacts';

/** The key of a stage's outage, whichever findings describe it. */
const OUTAGE = 'unhealthy';

const DOWN: FindingKind[] = [
  'unhealthy',
  'unhealthyRollout',
  'noResponse',
  'notReady',
];

/** Kinds that need a person only after a delay, which a restart begins anew. */
const DELAYED: FindingKind[] = [
  'noResponse',
  'notReady',
  'healthUnknown',
  'originFailing',
];

export interface IncidentOptions {
  facts: StageFacts;
  findings: Draft[];
  /** The stored incidents of the stage. */
  incidents: Incident[];
  isFinal: boolean;
  /** Findings from before this time are recorded without a notification. */
  upgradedAt?: string;
  /** When this backend started. */
  upSince?: string;
  now: Date;
}

/**
 * Selects the findings to notify: those that need a person, once per occurrence.
 * Returns the incidents to store, and when to evaluate the stage again.
 */
export function nextIncidents(options: IncidentOptions) {
  const { facts, findings, isFinal, upgradedAt, upSince, now } = options;
  const at = now.toISOString();
  const open = new Map(
    options.incidents
      .filter(it => !it.endedAt && continues(it, facts, findings))
      .map(it => [it.key, it]),
  );
  const record = (key: string, finding: Draft, release?: string) => {
    const { freight, since: startedAt = at } = finding;
    if (!open.has(key)) {
      open.set(key, { stage: facts.name, key, freight, release, startedAt });
    }
  };
  const observedUntil = upSince ? toMillis(upSince) + MIN_ALERT_DELAY_MS : 0;
  const dueTimes = [
    ...healthDueTimes(facts, now.getTime()),
    ...sourceDueTimes(facts, now.getTime()),
  ];
  const notify: Draft[] = [];
  for (const finding of findings.filter(isNotifiable)) {
    const { key, release } = occurrenceOf(finding, facts);
    const isOld =
      upgradedAt !== undefined &&
      compareInstants(finding.since ?? upgradedAt, upgradedAt) <= 0;
    const isEarly =
      DELAYED.includes(finding.kind) && observedUntil > now.getTime();
    if (isEarly && !isOld && !open.has(key)) {
      dueTimes.push(observedUntil);
      continue;
    }
    // The end of the promotion decides which version the change has replaced.
    if (
      released(finding).notification === 'changed-outside' &&
      isPastPullRequest(facts)
    ) {
      continue;
    }
    // After its release, the health of an earlier stage is only shown.
    const isShownOnly =
      released(finding).notification === 'stage-unhealthy' &&
      !isFinal &&
      (finding.promotionId ?? finding.runId) === undefined;
    const isCovered = findings.some(
      it => it.kind === finding.detailOf && it.needs !== 'nobody',
    );
    if (!open.has(key) && !isOld && !isShownOnly && !isCovered) {
      notify.push(finding);
    }
    record(key, finding, release);
    if (DOWN.includes(finding.kind)) {
      record(OUTAGE, finding);
    }
  }
  const ended = options.incidents
    .filter(({ key }) => key === OUTAGE && !open.has(key))
    .map(it => (it.endedAt ? it : { ...it, endedAt: at }));
  return {
    incidents: [...open.values(), ...ended],
    notify,
    recheckAt: dueTimes.filter(ms => ms > now.getTime()).map(toInstant),
  };
}

/** The other owners also hear of a user's rollback, although it needs nobody. */
function isNotifiable(finding: Draft): boolean {
  return (
    released(finding).notification !== undefined &&
    (finding.needs !== 'nobody' || finding.kind === 'rolledBack')
  );
}

/** Findings with the same key are the same problem to the person who is notified. */
function occurrenceOf(
  finding: Draft,
  facts: StageFacts,
): Pick<Incident, 'key' | 'release'> {
  const { kind, promotionId, runId, freight, cause } = finding;
  const release = releasesOf(facts).find(
    ({ subject }) =>
      subject.promotionId === promotionId && subject.runId === runId,
  )?.key;
  const perRelease = (name: string) =>
    release ? { key: `${name}/${release}`, release } : { key: name };
  switch (released(finding).notification) {
    case 'stage-unhealthy':
      return DOWN.includes(kind) ? perRelease(OUTAGE) : { key: kind };
    case 'stage-stalled':
      return perRelease('stalled');
    case 'stage-failed':
      return perRelease('failed');
    case 'promotion-ended':
      return { key: `ended/${promotionId}` };
    case 'drift':
    case 'changed-outside':
      return { key: kind };
    default:
      return { key: `${kind}/${promotionId ?? cause.origin ?? freight[0]}` };
  }
}

/** Whether the running promotion's pull request has been merged or closed. */
function isPastPullRequest({ promotion, conditions }: StageFacts): boolean {
  return conditions.some(
    ({ type, status, observedAt }) =>
      type === 'PullRequestOpen' &&
      status === 'False' &&
      observedAt > (promotion?.startedAt ?? observedAt),
  );
}

function releasesOf(facts: StageFacts) {
  return [
    ...openReleases(facts),
    ...currentReleases(facts),
    ...facts.queue.map(releaseOf),
  ];
}

/** An incident can outlast its finding, which `Unknown` or a rollout can hide. */
function continues(incident: Incident, facts: StageFacts, findings: Draft[]) {
  const { key, release } = incident;
  if (release) {
    return releasesOf(facts).some(it => it.key === release);
  }
  return (
    (key === OUTAGE && facts.health.some(({ downSince }) => downSince)) ||
    key === `ended/${facts.lastInterrupted?.id}` ||
    (key === 'drifted' && driftedTargets(facts).length > 0) ||
    findings.some(it => occurrenceOf(it, facts).key === key)
  );
}
