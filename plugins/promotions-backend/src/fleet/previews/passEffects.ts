import {
  FreezePreview,
  Promotion,
} from '@promotions/backstage-plugin-promotions-common';
import {
  isRollbackPromotion,
  snapshotIndex,
  supersededBy,
  versionsIn,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { isDeepStrictEqual } from 'node:util';
import { isAutomatic } from '../../planner/pass/watched';
import { changePipeline } from '../../engine/changePipeline';
import { PipelineAccess } from '../../engine/PipelineAccess';
import { EngineSnapshot } from '../../engine/administration/rules';

export type Effect = NonNullable<FreezePreview['effects']>[number];

/** Plans the next pass of a pipeline without writing it, and returns its effects. */
export function passEffects(
  access: PipelineAccess,
  pipelineId: string,
): Promise<Effect[]> {
  return changePipeline<Effect[]>(
    access,
    pipelineId,
    before => ({
      result: [],
      complete: after => effectsBetween(before, after),
    }),
    { dryRun: true },
  );
}

function effectsBetween(before: EngineSnapshot, after: EngineSnapshot) {
  const { pipelineId, entityRef, promotions } = after;
  const found = promotions.flatMap(promotion => {
    const { id, stage, freight } = promotion;
    const earlier = before.promotions.find(it => it.id === id);
    const kind = kindOf(earlier, promotion, promotions);
    return kind ? { kind, stage, freight } : [];
  });
  // A dry run calls no check, so it cannot know whether such a version starts.
  for (const { stage, freight } of listClaimedChecks(before, after)) {
    const isSame = (it: Pick<Promotion, 'stage' | 'freight'>) =>
      it.stage === stage && it.freight.includes(freight);
    // Checks also run for a version that is only suggested.
    const isWanted =
      promotions.some(it => it.phase === 'Pending' && isSame(it)) ||
      advancesAutomatically(after, stage, freight);
    if (isWanted && !found.some(isSame)) {
      found.push({ kind: 'check', stage, freight: [freight] });
    }
  }
  return found.map(({ kind, stage, freight }) => ({
    kind,
    pipelineId,
    entityRef,
    stage,
    versions: versionsIn(after, freight),
  }));
}

function listClaimedChecks(before: EngineSnapshot, after: EngineSnapshot) {
  return after.checks.filter(
    check => !before.checks.some(it => isDeepStrictEqual(it, check)),
  );
}

function advancesAutomatically(
  snapshot: EngineSnapshot,
  name: string,
  id: string,
) {
  const index = snapshotIndex(snapshot);
  const [stage, freight] = [index.stage(name), index.freight(id)];
  return stage && freight && isAutomatic(snapshot, stage, freight.origin);
}

function kindOf(
  before: Promotion | undefined,
  after: Promotion,
  all: Promotion[],
): Effect['kind'] | undefined {
  if (before?.phase !== 'Running') {
    // A promotion that supersedes another counts as starting, because it starts
    // as soon as the worker has closed the earlier pull request.
    const isNext =
      after.phase === 'Pending' &&
      all.some(it => supersededBy(it) === after.id);
    const kind = isRollbackPromotion(after) ? 'rollBack' : 'promote';
    if (after.phase === 'Running' || isNext) {
      return kind;
    }
    return awaitsTurn(after) && !awaitsTurn(before) ? 'queue' : undefined;
  }
  if (after.abortRequestedBy) {
    return supersededBy(after) && !before.abortRequestedBy
      ? 'supersede'
      : undefined;
  }
  const [was, is] = [before, after].map(it =>
    Boolean(it.progress?.mergeBlockers),
  );
  const kind = is ? 'blockMerge' : 'allowMerge';
  return was === is ? undefined : kind;
}

function awaitsTurn(promotion: Promotion | undefined): boolean {
  return (
    promotion?.request?.state === 'waiting' &&
    promotion.decision?.verdict === 'Eligible'
  );
}
