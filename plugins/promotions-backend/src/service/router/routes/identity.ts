import { ConflictError, InputError, NotAllowedError } from '@backstage/errors';
import { PipelineIdentity } from '@promotions/backstage-plugin-promotions-common';
import { operations } from '@promotions/backstage-plugin-promotions-common/engine';
import { Router } from 'express';
import {
  confirmationRefusal,
  resourceOf,
} from '../../../catalog/identity/permissions';
import { PipelineIdentities } from '../../../catalog/identity/PipelineIdentities';
import { Caller } from '../../../permissions/Caller';
import { RouterStore } from '../store';
import { addRoute, RouteContext } from '../route';
import { VisiblePipeline } from '../../../permissions/visibility';

/** Routes that confirm whether a pipeline is new or continues an earlier one. */
export function addIdentityRoutes(
  router: Router,
  context: RouteContext & {
    store: RouterStore;
    identities: PipelineIdentities;
  },
): void {
  const { store, identities } = context;

  const open = async (caller: Caller, id: string) => {
    const visible = await VisiblePipeline.open(store, caller, id);
    const [current] = await identities.store.records([visible.id]);
    const predecessors = await identities.store.records(
      current.resembles.map(each => each.id),
    );
    return { visible, current, predecessors };
  };

  addRoute(
    router,
    context,
    operations.getPipelineIdentity,
    async ({ caller, params }) => {
      const { current, predecessors } = await open(caller, params.id);
      const refusal = (selected: typeof current) =>
        confirmationRefusal(caller, current, predecessors, selected);
      const body: PipelineIdentity = { predecessors: [] };
      for (const previous of predecessors) {
        const { id, entityRef, name } = previous.summary;
        const [isReadable] = await caller.readable([resourceOf(previous)]);
        body.predecessors.push({
          pipeline: isReadable && { id, entityRef, name },
          shared: current.resembles.find(each => each.id === id)!.shared,
          refusal:
            (await identities.blocker(current, previous)) ??
            (await refusal(previous)),
        });
      }
      if (predecessors.length > 0) {
        body.refusal = await refusal(current);
      }
      return { status: 200, body };
    },
  );

  addRoute(
    router,
    context,
    operations.confirmPipeline,
    async ({ caller, params, body: { continues, reason } }) => {
      const { visible, current, predecessors } = await open(caller, params.id);
      const selected =
        continues === null
          ? current
          : predecessors.find(({ summary }) => summary.id === continues);
      const refusal = await confirmationRefusal(
        caller,
        current,
        predecessors,
        selected ?? current,
      );
      if (refusal) {
        throw new NotAllowedError(refusal);
      }
      if (predecessors.length === 0 || current.summary.state === 'Archived') {
        throw new ConflictError('The pipeline does not need confirmation.');
      }
      if (!selected) {
        throw new InputError(
          `continues: this pipeline does not resemble ${continues}. Use the ID of one of its predecessors, or null.`,
        );
      }
      const confirmation = { confirmedBy: caller.actor.ref, reason };
      const summary = await (selected === current
        ? identities.confirmAsNew(current, confirmation)
        : identities.continue(current, selected, confirmation));
      const narrow = await visible.narrowing(undefined);
      return { status: 200, body: narrow.summary(summary) };
    },
  );
}
