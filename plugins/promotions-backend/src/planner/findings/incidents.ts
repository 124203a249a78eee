import {
  MIN_ALERT_DELAY_MS,
  toInstant,
  toMillis,
  DOWNTIME,
  Incident,
  isInGroup,
  targetHealth,
  driftedTargets,
  Draft,
  StageFacts,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { nextAlarms, Occurrence } from './alarms';
import { occurrenceOf, releasesOf } from './incidentKeys';
import {
  findDueTime,
  isDeferred,
  isNotifiable,
  isSilent,
  NotificationContext,
} from './notificationRules';

export interface IncidentOptions extends NotificationContext {
  /** The stored incidents of the stage. */
  incidents: Incident[];
  /** Records the incidents without notifications. */
  isMuted?: boolean;
  /** Whether the stored incidents were recorded while muted. */
  wasMuted?: boolean;
}

/**
 * Selects the findings to notify: those that need a person, once per occurrence.
 * Returns the incidents to store, and when to evaluate the stage again.
 */
export function nextIncidents(options: IncidentOptions) {
  const { findings, isMuted, now } = options;
  const { open, notify, postponedUntil } = recordFindings(options);
  const alarms = nextAlarms(options, isMuted ? [] : notify);
  // These incidents would last for the whole release. Close them when their alarm
  // is resolved, so that a relapse during the same release is notified again.
  alarms.resolved
    .filter(({ end }) => end === 'recovery' || end === 'progress')
    .flatMap(it => it.keys)
    .forEach(key => open.delete(key));
  const ended = options.incidents
    .filter(({ key }) => key === DOWNTIME && !open.has(key))
    .map(it => (it.endedAt ? it : { ...it, endedAt: now.toISOString() }));
  const dueTimes = [
    ...findings.flatMap(({ dueAt }) => dueAt ?? []),
    ...postponedUntil,
    ...alarms.dueTimes,
  ];
  return {
    incidents: [...open.values(), ...ended, ...alarms.incidents],
    notify: alarms.notify.map(it => it.finding),
    resolved: alarms.resolved.map(it => it.end),
    recheckAt: dueTimes.filter(ms => ms > now.getTime()).map(toInstant),
  };
}

/** Adds an incident for each new finding to those that continue. */
function recordFindings(options: IncidentOptions) {
  const { facts, findings, now } = options;
  const open = new Map(findContinuing(options).map(it => [it.key, it]));
  const notify: Occurrence[] = [];
  const postponedUntil: number[] = [];
  const record = (key: string, finding: Draft, release?: string) => {
    const { freight, since: startedAt = now.toISOString() } = finding;
    if (!open.has(key)) {
      open.set(key, { stage: facts.name, key, freight, release, startedAt });
    }
  };
  for (const finding of findings.filter(isNotifiable)) {
    const { key, release } = occurrenceOf(finding, facts);
    const isNew = !open.has(key);
    const dueAt = isNew ? findDueTime(finding, options) : undefined;
    if (dueAt !== undefined) {
      postponedUntil.push(dueAt);
      continue;
    }
    if (isDeferred(finding, facts, open.has(DOWNTIME))) {
      continue;
    }
    if (isNew && !isSilent(finding, options)) {
      notify.push({ finding, key });
    }
    record(key, finding, release);
    if (isInGroup(finding, 'down')) {
      record(DOWNTIME, finding);
    }
  }
  // A waiting step does not change the pipeline's revision, but the fleet's row is
  // updated only when that changes. Record an incident to cause a new revision.
  findings
    .filter(it => it.kind === 'waiting' && it.needs !== 'nobody')
    .forEach(it => record(occurrenceOf(it, facts).key, it));
  return { open, notify, postponedUntil };
}

function findContinuing(options: IncidentOptions): Incident[] {
  const { incidents, isMuted, wasMuted } = options;
  // A problem that began while muted is new to the recipients.
  return wasMuted && !isMuted
    ? []
    : incidents.filter(it => !it.endedAt && continues(it, options));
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
    findings.some(it => occurrenceOf(it, facts).key === key)
  );
}

/**
 * Whether the failure of this incident continues. If its target has become
 * `Unknown` and another target fails much later, that is a new problem.
 */
function isStillDown({ startedAt }: Incident, { health }: StageFacts): boolean {
  const failed = health.filter(it => targetHealth(it) !== 'healthy');
  const down = failed.filter(it => targetHealth(it) !== 'unknown');
  return (down.length > 0 ? down : failed).some(
    ({ downSince }) =>
      downSince &&
      toMillis(downSince) <= toMillis(startedAt) + MIN_ALERT_DELAY_MS,
  );
}
