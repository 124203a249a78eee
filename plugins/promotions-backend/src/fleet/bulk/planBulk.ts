import { InputError, NotAllowedError } from '@backstage/errors';
import {
  BulkQuery,
  BulkRow,
  freightRejectPermission,
  gateApprovePermission,
  promotionCreatePermission,
} from '@promotions/backstage-plugin-promotions-common';
import {
  describeExternal,
  fleetEnvironment,
  formatList,
  isControlFlow,
  isOpen,
  mayNotEnter,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { VersionSearch } from '../../planner/versions/search/VersionSearch';
import { readSnapshotIfDeclared } from '../../engine/changePipeline';
import { inboxIn } from '../../engine/queries/inbox';
import { Caller } from '../../permissions/Caller';
import { assertMayReject } from '../../permissions/rejections';
import { VisiblePipeline } from '../../permissions/visibility';
import { narrowSummary } from '../../permissions/visibility/summary';
import { Fleet } from '../scope';
import {
  nothing,
  Proposal,
  proposeApprovals,
  proposeStageRejection,
  proposePromotion,
  proposeRejection,
  proposeRollback,
} from './proposals';
import { proposeRemoval } from './proposeRemoval';
import { PipelineAccess } from '../../engine/PipelineAccess';

interface PlanContext extends Pick<BulkQuery, 'action' | 'environment'> {
  access: PipelineAccess;
  caller: Caller;
  search?: VersionSearch;
}

/**
 * Plans a bulk action: returns what it would do in each pipeline. Rows are
 * executed through the single-pipeline routes, which evaluate and authorize
 * them again.
 *
 * @throws InputError
 */
export async function planBulk(
  { access, fleet }: { access: PipelineAccess; fleet: Fleet },
  caller: Caller,
  query: BulkQuery,
): Promise<BulkRow[]> {
  const { store } = access;
  const context = { ...query, access, caller, search: searchOf(query) };
  caller.prepare([
    promotionCreatePermission,
    gateApprovePermission,
    freightRejectPermission,
  ]);
  const summaries = await Promise.all(
    [...new Set(query.pipeline)].map(id => store.getPipeline(id)),
  );
  const readable = await caller.readable(summaries.filter(it => !!it));
  const found = context.search
    ? await fleet.versions.findFreight(
        context.search,
        readable.map(({ id }) => id),
      )
    : [];
  const rows: BulkRow[] = [];
  for (const summary of readable) {
    const pipeline = await VisiblePipeline.of(store, caller, summary);
    const { id, entityRef, name, title } = pipeline.view.everything
      ? summary
      : narrowSummary(summary);
    const proposals = await propose(
      context,
      pipeline,
      found.filter(it => it.pipelineId === id).map(it => it.freight),
    );
    const narrow = await pipeline.narrowing(proposals);
    for (const proposal of proposals) {
      const decision = proposal.decision && narrow.decision(proposal.decision);
      const refusal = await checkPermission(context, pipeline, proposal);
      rows.push({
        pipeline: { id, entityRef, name, title },
        ...withDecisionMessage({ ...proposal, decision, ...refusal }),
      });
    }
  }
  return rows;
}

function searchOf({ action, environment, search }: BulkQuery) {
  if (search === undefined && environment === undefined) {
    throw new InputError('query: environment or search is required.');
  }
  if (search !== undefined && action !== 'reject' && action !== 'rollBack') {
    throw new InputError(
      'query.search: only supported for reject and rollBack.',
    );
  }
  return search === undefined ? undefined : new VersionSearch(search);
}

/**
 * @param freight - IDs of the matching freight, which may be too old to be in a
 * snapshot by default
 */
async function propose(
  { access, caller, action, environment, search }: PlanContext,
  pipeline: VisiblePipeline,
  freight: string[],
): Promise<Proposal[]> {
  const snapshot = await readSnapshotIfDeclared(access, pipeline.id, {
    freight,
  });
  if (!snapshot || snapshot.summary.state === 'Archived') {
    return orNothing([], 'The pipeline is archived or has no valid document.');
  }
  const now = access.now();
  const promotes = action === 'promote' || action === 'rollBack';
  const stages = snapshot.pipeline.stages.filter(
    stage =>
      pipeline.view.sees(stage.name) &&
      !(promotes && isControlFlow(stage)) &&
      (environment === undefined || fleetEnvironment(stage) === environment),
  );
  if (environment !== undefined && stages.length === 0) {
    // The matrix can show a stage of another environment in this one's column.
    const others = snapshot.pipeline.stages
      .filter(it => pipeline.view.sees(it.name) && !isControlFlow(it))
      .map(
        it =>
          snapshot.memberships?.get(it.name)?.environment?.title ??
          fleetEnvironment(it),
      );
    const elsewhere =
      others.length > 0
        ? ` Its stages are in ${formatList([...new Set(others)])}.`
        : '';
    return orNothing([], `No stage in this environment.${elsewhere}`);
  }
  const names = stages.map(({ name }) => name);
  const all = stages.map(stage => ({
    snapshot,
    stage,
    now,
    actor: caller.actor.ref,
  }));
  const isBad = search?.taints(snapshot.freight);
  if (isBad && promotes) {
    return orNothing(
      all.flatMap(target => proposeRemoval(target, isBad)),
      'Not running in any stage.',
    );
  }
  if (isBad) {
    const bad = snapshot.freight.filter(isBad);
    return orNothing(
      environment
        ? all.flatMap(target => proposeRejection(bad, target))
        : proposeRejection(bad),
      'No matching version.',
    );
  }
  if (promotes) {
    const proposeMove =
      action === 'promote' ? proposePromotion : proposeRollback;
    return all.map(target =>
      target.stage.external
        ? nothing(target, describeExternal(target.stage))
        : proposeMove(target),
    );
  }
  const inbox =
    caller.actor.kind === 'service'
      ? []
      : inboxIn(
          snapshot,
          names,
          await caller.asApprover(pipeline.summary, stages),
          now,
        );
  return all.flatMap(target => {
    const waiting = proposeApprovals(target, inbox);
    if (waiting.length > 0) {
      return waiting;
    }
    return action === 'reject'
      ? proposeStageRejection(target)
      : nothing(target, 'Nothing is waiting for your approval.');
  });
}

function orNothing(proposals: Proposal[], message: string): Proposal[] {
  return proposals.length > 0 ? proposals : [{ offer: 'nothing', message }];
}

/** Pass a narrowed decision, or the message may name hidden stages. */
function withDecisionMessage(proposal: Proposal): Proposal {
  const { offer, message, decision, freight } = proposal;
  return offer !== 'go' && !message && decision && freight
    ? {
        ...proposal,
        message: mayNotEnter(freight.version, decision),
        openRequirements: decision.requirements.filter(isOpen).map(it => it.id),
      }
    : proposal;
}

/**
 * Returns a refusal with the same permission error that executing the row would
 * give.
 */
async function checkPermission(
  { caller, action }: PlanContext,
  pipeline: VisiblePipeline,
  { offer, stage, gates }: Proposal,
): Promise<Proposal | undefined> {
  if (offer === 'nothing' || offer === 'refused') {
    return undefined;
  }
  try {
    await (stage === undefined || (action === 'reject' && !gates)
      ? assertMayReject(caller, pipeline, stage)
      : caller.assertInStage(
          gates ? gateApprovePermission : promotionCreatePermission,
          pipeline.summary,
          pipeline.stage(stage),
        ));
    return undefined;
  } catch (error) {
    if (error instanceof NotAllowedError) {
      return { offer: 'refused', message: error.message };
    }
    throw error;
  }
}
