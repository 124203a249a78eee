import {
  ENGINE_ACTOR,
  Incident,
  personName,
  setNameIn,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { appendTimeline } from '../../../planner/pass/state/appended';
import { Invitation } from '../../../database/gates/invitations';
import { changePipeline } from '../../changePipeline';
import { PipelineAccess } from '../../PipelineAccess';

/**
 * Records whether the permission policy denies an invited approver. Backstage
 * evaluates the policy only for a caller, so this is known only once the user
 * has made a request.
 */
export async function recordApproverAccess(
  access: PipelineAccess,
  { pipelineId, stage, key, freight }: Invitation,
  user: string,
  isDenied: boolean,
): Promise<void> {
  await changePipeline(
    access,
    pipelineId,
    (snapshot, now) => {
      const { incidents = [], promotions } = snapshot;
      const incident = incidents.find(
        it => it.stage === stage && it.key === key,
      );
      if (!incident || Boolean(incident.denied?.includes(user)) === isDenied) {
        return { result: undefined };
      }
      const next = {
        ...snapshot,
        incidents: incidents.map(it =>
          it === incident ? withAccess(it, user, isDenied) : it,
        ),
      };
      if (!isDenied) {
        return { next, result: undefined };
      }
      const request = promotions.find(
        it =>
          it.stage === stage &&
          !it.finishedAt &&
          it.freight.includes(freight[0]),
      );
      return {
        next: appendTimeline(next, {
          at: now.toISOString(),
          kind: 'gate.approverDenied',
          actor: ENGINE_ACTOR,
          stage,
          freight: freight[0],
          promotionId: request?.id,
          message: `${personName(user)} was invited to approve ${setNameIn(snapshot, freight)} for ${stage}, but the permission policy does not allow it.`,
        }),
        result: undefined,
      };
    },
    { freight },
  );
}

function withAccess(
  { denied: before = [], ...incident }: Incident,
  user: string,
  isDenied: boolean,
): Incident {
  const denied = isDenied
    ? [...before, user]
    : before.filter(it => it !== user);
  return { ...incident, ...(denied.length > 0 && { denied }) };
}
