import { Entity } from '@backstage/catalog-model';
import {
  gateApprovePermission,
  promotionCreatePermission,
  stageReadPermission,
} from '@promotions/backstage-plugin-promotions-common';
import { Invitation } from '../../database/gates/invitations';
import { listSubstituteApprovers } from '../../engine/approvals/invitees';
import { Caller } from '../../permissions/Caller';
import { ownersOf } from '../../permissions/resources';
import { HandlerSources } from './HandlerSources';

/**
 * Compares the caller's permissions with the approvals to which the caller was
 * invited, so that a requester does not wait for a user who cannot approve.
 *
 * @param pipelineId - Optional. Defaults to all pipelines.
 */
export async function checkInvitations(
  { engine, store, fleet, changes }: HandlerSources,
  caller: Caller,
  pipelineId?: string,
): Promise<void> {
  const user = caller.actor.ref.toLowerCase();
  const candidates =
    caller.actor.kind === 'person'
      ? await store.listInvitations(user, pipelineId)
      : [];
  const claims =
    candidates.length > 0 ? await caller.relations.ownership() : [];
  const invitations = candidates.filter(
    it =>
      namesApprovers(it) ||
      ownersOf(it.entity as Entity).some(owner => claims.includes(owner)),
  );
  if (invitations.length === 0) {
    return;
  }
  const environments = await fleet.environments.current();
  const declared = await store.readDeclared([
    ...new Set(invitations.map(it => it.pipelineId)),
  ]);
  for (const invitation of invitations) {
    const { pipelineId: id, entityRef, denied = [] } = invitation;
    const document = declared.find(it => it.id === id)?.pipeline;
    const isNamed = namesApprovers(invitation);
    const pipeline = { id, entityRef };
    const stages = await caller.stagesOf(pipeline, document);
    const stage = stages.find(({ name }) => name === invitation.stage);
    const substitutes = listSubstituteApprovers(
      changes.access.configured,
      environments,
      stage?.environment,
    );
    if (!stage || (!isNamed && substitutes.length > 0)) {
      continue;
    }
    const needed = [
      stageReadPermission,
      gateApprovePermission,
      ...(isNamed ? [] : [promotionCreatePermission]),
    ];
    caller.prepare(needed);
    const isReadable = (await caller.readable([pipeline])).length > 0;
    const allowed = await Promise.all(
      needed.map(permission => caller.mayInStage(permission, pipeline, stage)),
    );
    const isDenied = !isReadable || allowed.includes(false);
    if (isDenied !== denied.includes(user)) {
      await engine.recordApproverAccess(invitation, user, isDenied);
    }
  }
}

/** An approval without `from` invites the owners, and lists no users. */
function namesApprovers({ notified }: Invitation): boolean {
  return notified?.length !== 0;
}
