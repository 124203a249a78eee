import { NotFoundError } from '@backstage/errors';
import {
  Decisions,
  PageQuery,
} from '@promotions/backstage-plugin-promotions-common';
import {
  createDecider,
  decideForApprovers,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { mapInSlices, runInSlices } from '../../lib/timeSlices';
import { readSnapshot, querySnapshot } from '../changePipeline';
import { withSetupShown } from '../setup';
import { Actor } from '../callers';
import { findFreight } from '../lookup';
import { withPlanDigest } from '../approvals/reviewedPlans';
import { PipelineAccess } from '../PipelineAccess';
import { EngineSnapshot } from '../administration/rules';

export interface DecisionsQuery extends PageQuery {
  stage?: string;
  freight?: string;
  /** Evaluates without assuming that the actor is the requester. */
  forApprovers?: boolean;
}

/**
 * Returns decisions as if the actor requested the promotion: for one stage or
 * all, and for one freight, a page of freight or all.
 *
 * @throws NotFoundError for an unknown stage
 * @throws InputError for unknown freight
 */
export async function decisions(
  access: PipelineAccess,
  pipelineId: string,
  query: DecisionsQuery,
  actor: Actor,
): Promise<Decisions> {
  const { limit, cursor } = query;
  const page =
    limit === undefined
      ? undefined
      : await access.store.listFreightIds(pipelineId, { limit, cursor });
  const names = query.freight === undefined ? page?.items : [query.freight];
  const snapshot = await readSnapshot(access, pipelineId, {
    freight: names,
    partial: names !== undefined,
    forDisplay: true,
  });
  const shown = await withSetupShown(access.setup, snapshot);
  const result = await querySnapshot(access, shown, it =>
    decisionsIn(it, query, names, actor, access.now()),
  );
  for (const { verdict } of result.items) {
    access.telemetry?.count('decisions', { verdict });
  }
  return { ...result, nextCursor: page?.nextCursor };
}

async function decisionsIn(
  snapshot: EngineSnapshot,
  query: DecisionsQuery,
  names: string[] | undefined,
  actor: Actor,
  now: Date,
) {
  const selectedFreight =
    names?.map(name => findFreight(snapshot, name)) ?? snapshot.freight;
  const stages = snapshot.pipeline.stages.filter(
    stage => query.stage === undefined || stage.name === query.stage,
  );
  if (query.stage !== undefined && stages.length === 0) {
    throw new NotFoundError(`Stage ${query.stage} not found.`);
  }
  const decide = createDecider(snapshot, now, { actor: actor.ref });
  const pairs = stages.flatMap(stage =>
    selectedFreight.map(item => ({ stage, freight: item })),
  );
  const items = await runInSlices(
    mapInSlices(pairs, ({ stage, freight }) => {
      const decision = query.forApprovers
        ? decideForApprovers({ snapshot, stage, freight, now })
        : decide(stage, freight);
      return query.freight === undefined
        ? decision
        : withPlanDigest(snapshot, decision);
    }),
  );
  return { at: now.toISOString(), items };
}
