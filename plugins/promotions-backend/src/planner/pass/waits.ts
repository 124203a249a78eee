import {
  evaluateStepApproval,
  stepApprovals,
  Wait,
  approvalObstacle,
  currentPlan,
  isOpen,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  Requirement,
  Stage,
} from '@promotions/backstage-plugin-promotions-common';
import { PassContext } from './context';
import { gateOf } from './gates';
import { OVERRIDE_WAIT } from './requests';
import { Watched } from './watched';

/**
 * Returns the external things that block watched freight: locks, stages of
 * other entities and approvals. A lock or stage needs only one wait, because
 * its release triggers a pass over all freight.
 */
export function waitsOf(
  context: PassContext,
  watched: readonly Watched[],
): Wait[] {
  const waits = new Map<string, Wait>();
  for (const entry of watched) {
    const { stage, freight, decision, next } = entry;
    for (const requirement of decision.requirements.filter(isOpen)) {
      const at = {
        stage: stage.name,
        freight: freight.id,
        gate: requirement.id,
      };
      const found: Wait[] =
        requirement.kind === 'approval'
          ? [
              {
                kind: 'approval',
                key: approvalKey(context, entry, requirement),
                ...at,
              },
            ]
          : externalDependencies(context, stage, requirement).map(on => ({
              ...on,
              ...at,
            }));
      for (const wait of found) {
        const isApproval = wait.kind === 'approval';
        const id = JSON.stringify([
          wait.kind,
          wait.key,
          wait.stage,
          wait.gate,
          isApproval && wait.freight,
        ]);
        if ((next || !isApproval) && !waits.has(id)) {
          waits.set(id, wait);
        }
      }
    }
  }
  return [
    ...waits.values(),
    ...stepApprovalWaits(context),
    ...overrideWaits(context),
  ];
}

/** Returns the key of an approval's wait. A changed key starts a new wait and notifies again. */
function approvalKey(
  { snapshot }: PassContext,
  { stage, freight }: Watched,
  requirement: Requirement,
): string {
  // While the approvers cannot be resolved, no approval or rejection counts,
  // which would change the key. Keep the stored one.
  const stored = (snapshot.people.unavailable ? snapshot.waits : [])?.find(
    it =>
      it.stage === stage.name &&
      it.freight === freight.id &&
      it.gate === requirement.id,
  );
  const isStale = requirement.approval?.ignored.some(({ stale }) => stale);
  return (
    stored?.key ??
    approvalObstacle(requirement) ??
    (isStale ? currentPlan(snapshot, stage, freight).digest : '')
  );
}

/** Overrides that pending promotions request. They use the approvers' inbox. */
function overrideWaits({ snapshot }: PassContext): Wait[] {
  return snapshot.promotions
    .filter(({ request }) => request?.state === 'needsOverride')
    .map(({ id, stage, freight: [freight] }) => ({
      kind: 'approval',
      key: id,
      stage,
      freight,
      gate: OVERRIDE_WAIT,
    }));
}

/** Approvals that running steps wait for. */
function stepApprovalWaits({ snapshot, now }: PassContext): Wait[] {
  return stepApprovals(snapshot)
    .filter(
      approval =>
        evaluateStepApproval(snapshot, approval, now).status === 'Waiting',
    )
    .map(({ stage, freight, gate }) => ({
      kind: 'approval',
      key: '',
      stage,
      freight,
      gate: gate.name,
    }));
}

/** The locks and stages that a requirement depends on. */
function externalDependencies(
  { snapshot }: PassContext,
  stage: Stage,
  { id }: Requirement,
): Array<Pick<Wait, 'kind' | 'key'>> {
  const lock = gateOf(snapshot, stage, 'lock', id);
  if (lock) {
    return [{ kind: 'lock', key: lock.lock }];
  }
  const gate = gateOf(snapshot, stage, 'dependency', id);
  return snapshot.dependencies
    .filter(
      state => state.relation === gate?.relation && state.stage === gate.stage,
    )
    .map(state => ({
      kind: 'dependency',
      key: `${state.entityRef}/${state.stage}`,
    }));
}
