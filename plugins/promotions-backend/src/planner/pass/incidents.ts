import {
  Draft,
  detailsOf,
  ChangeReading,
  PipelineSnapshot,
  Incident,
  KnownFinding,
  Wait,
  describeRemoval,
  isMuted,
  completeFinding,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { listOpenAlarms } from '../findings/alarms';
import { nextIncidents } from '../findings/incidents';
import { draftFindings } from '../findings/stageFindings';
import { collectAdviceFacts } from './adviceFacts';
import { planChangeReading } from './changeReadings';
import { nextApprovalIncidents } from './approvers';
import { stageFacts } from '../findings/collectFacts';

/** A finding to notify, with the details that it explains. */
export type FindingNotification = {
  stage: string;
  finding: KnownFinding;
  details: KnownFinding[];
  /** For an approval, the ID of the freight to approve. */
  member?: string;
  /** Replaces the recipients that follow from the finding. */
  to?: string[];
};

/** The end of notified problems. */
export type Resolution = {
  stage: string;
  /** The `endsWith` of their findings. */
  ends: string[];
  /** The state of the stage now. */
  message: string;
  /** The state without its cause and advice. Defaults to `message`. */
  title?: string;
};

/** The key of the incident that a migration stores, to mark the time of the upgrade. */
const UPGRADE = 'upgrade';
/** The key of the incident that marks the others as not notified. */
const MUTED = 'muted';

/** Finds the findings that newly need a person, and records them as incidents. */
export function planIncidents<S extends PipelineSnapshot>(
  snapshot: S,
  waits: readonly Wait[],
  now: Date,
) {
  const { incidents: stored, pipeline, upSince } = snapshot;
  const notifications: FindingNotification[] = [];
  const resolutions: Resolution[] = [];
  const recheckAt: string[] = [];
  const stagesToRead: string[] = [];
  const changeReadings: ChangeReading[] = [];
  if (!stored) {
    return { snapshot, notifications, resolutions, recheckAt, stagesToRead };
  }
  const upgrade = stored.find(({ key }) => key === UPGRADE);
  const incidents: Incident[] = upgrade ? [upgrade] : [];
  const muted = stored.find(({ key }) => key === MUTED);
  if (isMuted(pipeline)) {
    const startedAt = now.toISOString();
    incidents.push(muted ?? { stage: '', key: MUTED, freight: [], startedAt });
  }
  const since = now.toISOString();
  const source = { ...snapshot, waits: waits.map(it => ({ ...it, since })) };
  for (const stage of pipeline.stages) {
    const facts = stageFacts(source, stage);
    const findings = draftFindings(facts, now);
    const changes = planChangeReading(facts, now);
    changeReadings.push(...(changes.reading ? [changes.reading] : []));
    stagesToRead.push(...(changes.isDue ? [stage.name] : []));
    recheckAt.push(...(changes.recheckAt ? [changes.recheckAt] : []));
    const next = nextIncidents({
      facts,
      findings,
      incidents: stored.filter(it => it.stage === stage.name),
      upgradedAt: upgrade?.startedAt,
      upSince,
      isReadingChanges: changes.isDue,
      isMuted: isMuted(pipeline),
      wasMuted: muted !== undefined,
      now,
    });
    const asked = nextApprovalIncidents(
      snapshot,
      stage,
      { waits, findings },
      now,
    );
    incidents.push(...next.incidents, ...asked.incidents);
    for (const [member, { finding: draft, to }] of asked.notify) {
      const finding = completeFinding(draft, facts, findings);
      notifications.push({
        stage: stage.name,
        finding,
        details: [],
        member,
        to,
      });
    }
    recheckAt.push(...next.recheckAt);
    if (next.notify.length + next.resolved.length === 0) {
      continue;
    }
    const shown = { ...facts, ...collectAdviceFacts({ snapshot, stage, now }) };
    const complete = (draft: Draft) => completeFinding(draft, shown, findings);
    if (next.resolved.length > 0) {
      const { title, summary, needs, actions } = complete(findings[0]);
      // The all-clear replaces the alarm, so it must say if a rollback has ended the problem.
      const rollback = findings.slice(1).find(it => it.kind === 'rolledBack');
      const action = needs !== 'nobody' && actions.at(0)?.text;
      resolutions.push({
        stage: stage.name,
        ends: next.resolved,
        title,
        message: [summary, rollback && complete(rollback).title, action]
          .filter(Boolean)
          .join(' '),
      });
    }
    for (const finding of next.notify) {
      // A finding about an origin appears in every stage that takes the origin
      // directly. Notify it only once.
      const { origin } = finding.cause;
      if (
        origin &&
        notifications.some(it => it.finding.cause.origin === origin)
      ) {
        continue;
      }

      notifications.push({
        stage: stage.name,
        finding: complete(finding),
        details: detailsOf(finding, findings).map(complete),
        ...(finding.kind === 'needsOverride' && {
          to: snapshot.overrideContacts,
        }),
      });
    }
  }
  for (const stage of new Set(stored.map(it => it.stage))) {
    const ends = listOpenAlarms(stored.filter(it => it.stage === stage));
    if (ends.length > 0 && !pipeline.stages.some(it => it.name === stage)) {
      resolutions.push({
        stage,
        ends,
        message: `${describeRemoval(snapshot, stage)} It is no longer watched.`,
      });
    }
  }
  return {
    snapshot: { ...snapshot, incidents, changeReadings },
    stagesToRead,
    notifications,
    resolutions,
    recheckAt,
  };
}
