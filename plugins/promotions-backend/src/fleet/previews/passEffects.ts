import {
  FreezePreview,
  Promotion,
} from '@promotions/backstage-plugin-promotions-common';
import {
  isRollbackPromotion,
  supersededBy,
  versionsIn,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { PipelineAccess, queryPipeline } from '../../engine/changePipeline';
import { planChange } from '../../engine/planChange';

export type Effect = NonNullable<FreezePreview['effects']>[number];

/** Plans the next pass of a pipeline without writing it, and returns its effects. */
export async function passEffects(
  access: PipelineAccess,
  pipelineId: string,
): Promise<Effect[]> {
  const effects = await queryPipeline(access, pipelineId, async before => {
    const noEdit = () => ({ result: undefined });
    const { after } = await planChange(access, before, noEdit);
    return after.promotions.flatMap(promotion => {
      const earlier = before.promotions.find(({ id }) => id === promotion.id);
      const kind = kindOf(earlier, promotion, after.promotions);
      const { stage, freight } = promotion;
      const { entityRef } = after;
      return kind
        ? {
            kind,
            pipelineId,
            entityRef,
            stage,
            versions: versionsIn(after, freight),
          }
        : [];
    });
  });
  return effects ?? [];
}

function kindOf(
  before: Promotion | undefined,
  after: Promotion,
  all: Promotion[],
): Effect['kind'] | undefined {
  if (before?.phase !== 'Running') {
    // It starts as soon as the worker has closed the earlier pull request.
    const isNext =
      after.phase === 'Pending' &&
      all.some(it => supersededBy(it) === after.id);
    const kind = isRollbackPromotion(after) ? 'rollBack' : 'promote';
    return after.phase === 'Running' || isNext ? kind : undefined;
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
