import { ConflictError, InputError } from '@backstage/errors';
import {
  ApproveTrainRequest,
  gateApprovePermission,
  ApproveRequest,
} from '@promotions/backstage-plugin-promotions-common';
import { entityName } from '@promotions/backstage-plugin-promotions-common/internal';
import {
  changeTrain,
  continueTrain,
  withdrawTrain,
} from '../../../fleet/trains/changeTrain';
import { createTrain } from '../../../fleet/trains/createTrain';
import { describeTrain } from '../../../fleet/trains/describeTrain';
import {
  listVisibleMembers,
  loadVisibleTrain,
} from '../../../fleet/trains/openMembers';
import { planTrain } from '../../../fleet/trains/planTrain';
import {
  previewRollback,
  rollBackTrain,
} from '../../../fleet/trains/rollBackTrain';
import { toSystemRef } from '../../../fleet/trains/selectPipelines';
import { memberId } from '../../../database/types';
import { Caller } from '../../../permissions/Caller';
import { pageOfVisible } from '../../../permissions/visibility/paging';
import { checkInvitations } from '../checkInvitations';
import { Created, Handlers } from '../handlers';
import { HandlerSources } from '../HandlerSources';
import { digestsIn } from '../../../engine/approvals/reviewedPlans';
import { mapMembers } from '../../../fleet/trains/mapMembers';

/** Each train of a page is read with all of its members. */
const TRAINS_PER_PAGE = 10;

/** Stores one approval as its own route does, with that route's checks and audit event. */
export type Approve = (
  caller: Caller,
  pipelineId: string,
  body: ApproveRequest,
) => Promise<unknown>;

export function trainHandlers(
  sources: HandlerSources,
  approve: Approve,
): Handlers {
  const {
    fleet,
    changes: { access },
  } = sources;
  const services = { access, fleet };
  const read = async (caller: Caller, id: string) =>
    describeTrain(access, caller, await loadVisibleTrain(access, caller, id));
  /** The queue would run the coordinator too, but the response must show the effect. */
  const settle = async (caller: Caller, id: string) => {
    await fleet.trains.run(id);
    return read(caller, id);
  };
  return {
    async listTrains({
      caller,
      query: { system, limit = TRAINS_PER_PAGE, cursor },
    }) {
      const page = await pageOfVisible({
        limit,
        cursor,
        async list(part) {
          const found = await access.store.listTrains({
            ...part,
            system: system && toSystemRef(system),
          });
          const items = [];
          for (const train of found.items) {
            items.push({
              train,
              visible: await listVisibleMembers(access, caller, train),
            });
          }
          return { ...found, items };
        },
        visible: async items => items.filter(it => it.visible.size > 0),
      });
      const items = [];
      for (const opened of page.items) {
        items.push(await describeTrain(access, caller, opened));
      }
      return { ...page, items };
    },

    previewTrain: async ({ caller, body }) =>
      (await planTrain(services, caller, body)).plan,

    async createTrain({ caller, body, headers }) {
      const { id, isNew } = await createTrain(
        services,
        caller,
        body,
        headers['idempotency-key'],
      );
      const train = await settle(caller, id);
      const refused = train.members.filter(it => it.state === 'failed');
      if (train.state === 'withdrawn' && !train.closedBy) {
        const reasons = refused.map(
          it => `${entityName(it.pipeline.entityRef)}: ${it.message}`,
        );
        throw new ConflictError(
          `The train was withdrawn, because a member changed while it was requested. ${reasons.join(' ')}`,
        );
      }
      return isNew ? new Created(train) : train;
    },

    getTrain: ({ caller, params }) => read(caller, params.trainId),

    async approveTrain({ caller, params: { trainId }, body }) {
      const approvals = await listApprovals(sources, caller, trainId, body);
      await mapMembers(approvals, async ({ pipelineId, requests }) => {
        for (const request of requests) {
          await approve(caller, pipelineId, request);
        }
      });
      return settle(caller, trainId);
    },

    async continueTrain({ caller, params: { trainId }, body }) {
      await continueTrain(access, caller, trainId, body);
      return settle(caller, trainId);
    },

    async withdrawTrain({ caller, params: { trainId } }) {
      await withdrawTrain(access, caller, trainId);
      return settle(caller, trainId);
    },

    previewTrainRollback: ({ caller, params }) =>
      previewRollback(access, caller, params.trainId),

    async rollBackTrain({ caller, params: { trainId }, body }) {
      const { id, isNew } = await rollBackTrain(access, caller, trainId, body);
      const undo = await settle(caller, id);
      return isNew ? new Created(undo) : undo;
    },
  };
}

/** Lists the ordinary approvals that a decision about members stands for. It throws before any is stored. */
function listApprovals(
  sources: HandlerSources,
  caller: Caller,
  trainId: string,
  { members: reviewed, decision = 'approve', comment }: ApproveTrainRequest,
) {
  return changeTrain(
    sources.changes.access,
    caller,
    trainId,
    async ({ members, visible }) => {
      return mapMembers(reviewed, async ({ id, promotionId, plan }) => {
        const place = visible.get(id);
        const member = members.find(it => memberId(it) === id);
        if (!place || !member) {
          throw new InputError(
            `members: the train has no member ${id}. Use an id from its members.`,
          );
        }
        const { pipelineId, stage } = member;
        await checkInvitations(sources, caller, pipelineId);
        await caller.assertInStage(
          gateApprovePermission,
          place.summary,
          place.stage,
        );
        const approver = await caller.asApprover(place.summary, [place.stage]);
        const inbox = await sources.engine.inboxOf(
          pipelineId,
          [stage],
          approver,
        );
        const items = inbox.filter(
          it =>
            it.promotion?.id === promotionId &&
            it.promotion.trainId === trainId,
        );
        const name = entityName(place.summary.entityRef);
        if (items.length === 0) {
          throw new ConflictError(
            `${name} does not wait for your approval. Review the train again.`,
          );
        }
        if (
          items.some(
            it =>
              !digestsIn(it.decision.plan).every(digest =>
                digestsIn(plan).includes(digest),
              ),
          )
        ) {
          throw new ConflictError(
            `The plan of ${name} has changed since you reviewed it. Review the train again.`,
          );
        }
        const requests: ApproveRequest[] = items.flatMap(({ freight, gates }) =>
          gates.map(gate => ({
            stage,
            freight: freight.id,
            gate,
            decision,
            comment,
            plan,
          })),
        );
        return { pipelineId, requests };
      });
    },
  );
}
