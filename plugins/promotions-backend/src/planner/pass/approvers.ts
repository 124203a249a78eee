import {
  Draft,
  approvalIncidentKey,
  Incident,
  PipelineSnapshot,
  Wait,
  findStepApproval,
  stageGates,
  snapshotIndex,
  APPROVAL_OBSTACLES,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { Stage } from '@promotions/backstage-plugin-promotions-common';

function storedOf({ waits, incidents }: PipelineSnapshot, wait: Wait) {
  const key = approvalIncidentKey(wait);
  const incident = incidents?.find(
    it => it.stage === wait.stage && it.key === key,
  );
  const stored = waits.find(
    it => it.stage === wait.stage && approvalIncidentKey(it) === key,
  );
  return {
    incident,
    isSameWait: stored?.key === wait.key,
  };
}

/** Whether an incident is that of an approval that its approvers cannot give. */
export function isBlockedApproval(
  { stage, key }: Incident,
  waits: readonly Wait[],
) {
  return waits.some(
    it =>
      it.stage === stage && approvalIncidentKey(it) === key && isObstacle(it),
  );
}

function isObstacle({ key }: Wait): boolean {
  return APPROVAL_OBSTACLES.some(it => it === key);
}

/**
 * Selects the approvals to notify, one per version: when a wait begins, and
 * again to the users who become approvers later. Each wait has an incident.
 */
export function nextApprovalIncidents(
  snapshot: PipelineSnapshot,
  stage: Stage,
  { waits, findings }: { waits: readonly Wait[]; findings: Draft[] },
  now: Date,
) {
  const incidents: Incident[] = [];
  const notify = new Map<string, { finding: Draft; to?: string[] }>();
  const atGates = waits.filter(
    it => it.kind === 'approval' && it.stage === stage.name && it.gate,
  );
  for (const wait of atGates) {
    const { freight } = wait;
    const { incident, isSameWait } = storedOf(snapshot, wait);
    const users = approversOf(snapshot, stage, wait);
    let notified = isSameWait ? incident?.notified : undefined;
    const finding =
      !isObstacle(wait) &&
      findings.find(
        it => it.needs === 'approvers' && it.freight.includes(freight),
      );
    const added = users.filter(user => !notified?.includes(user));
    if (finding && (!notified || added.length > 0)) {
      const to = notify.has(freight) ? notify.get(freight)?.to : [];
      notify.set(freight, { finding, to: notified && to?.concat(added) });
      notified = [...(notified ?? []), ...added];
    }
    incidents.push({
      stage: stage.name,
      key: approvalIncidentKey(wait),
      freight: [freight],
      startedAt: incident?.startedAt ?? now.toISOString(),
      ...(notified && { notified }),
      ...(incident?.denied && { denied: incident.denied }),
    });
  }
  return { incidents, notify };
}

function approversOf(snapshot: PipelineSnapshot, stage: Stage, wait: Wait) {
  const { gate } =
    findStepApproval(snapshot, wait) ??
    stageGates(snapshot, stage).find(({ id }) => id === wait.gate) ??
    {};
  return gate?.kind === 'approval'
    ? [...snapshotIndex(snapshot).approvers(gate.from).users]
    : [];
}
