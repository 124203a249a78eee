import { Draft } from '../findings/Draft';
import { detailsOf } from '../findings/explanations';
import { nextIncidents } from '../findings/incidents';
import { stageLinks } from '../findings/links';
import { stageFacts } from '../findings/stageFacts';
import { completeFinding, draftFindings } from '../findings/stageFindings';
import { Incident, KnownFinding, PipelineSnapshot, Wait } from '../model';
import { datedWaits, nextApprovalIncidents } from './approvers';
import { findRollbackDue, rollbackOffer } from './rollback';

/**
 * A finding to notify, with the details that it explains.
 *
 * @ignore Only the deprecated `Pass` refers to it.
 */
export type FindingNotification = {
  stage: string;
  finding: KnownFinding;
  details: KnownFinding[];
  /** For an approval, the ID of the freight to approve. */
  member?: string;
  /** Replaces the recipients that follow from the finding. */
  to?: string[];
};

/** The key of the incident that a migration stores, to mark the time of the upgrade. */
const UPGRADE = 'upgrade';

/** Finds the findings that newly need a person, and records them as incidents. */
export function planIncidents<S extends PipelineSnapshot>(
  snapshot: S,
  waits: readonly Wait[],
  now: Date,
) {
  const { incidents: stored, pipeline, upSince } = snapshot;
  const notifications: FindingNotification[] = [];
  const recheckAt: string[] = [];
  if (!stored) {
    return { snapshot, notifications, recheckAt };
  }
  const upgrade = stored.find(({ key }) => key === UPGRADE);
  const incidents: Incident[] = upgrade ? [upgrade] : [];
  const source = { ...snapshot, waits: datedWaits(snapshot, waits, now) };
  for (const stage of pipeline.stages) {
    const facts = stageFacts(source, stage);
    const findings = draftFindings(facts, now);
    const next = nextIncidents({
      facts,
      findings,
      incidents: stored.filter(it => it.stage === stage.name),
      upgradedAt: upgrade?.startedAt,
      upSince,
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
    for (const finding of next.notify) {
      // Every stage that takes an origin directly has its findings.
      const { origin } = finding.cause;
      if (
        origin &&
        notifications.some(it => it.finding.cause.origin === origin)
      ) {
        continue;
      }
      const offer = rollbackOffer({ snapshot, stage, now });
      const links = stageLinks(snapshot, stage);
      const rollbackDueAt = findRollbackDue(snapshot, stage);
      const shown = { ...facts, ...offer, rollbackDueAt, links };
      const complete = (draft: Draft) =>
        completeFinding(draft, shown, findings);
      notifications.push({
        stage: stage.name,
        finding: complete(finding),
        details: detailsOf(finding, findings).map(complete),
        ...(finding.kind === 'needsOverride' && {
          to: snapshot.overrideContacts ?? [],
        }),
      });
    }
  }
  return { snapshot: { ...snapshot, incidents }, notifications, recheckAt };
}
