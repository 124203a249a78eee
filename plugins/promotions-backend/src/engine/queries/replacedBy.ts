import {
  HeldVersions,
  Promotion,
} from '@promotions/backstage-plugin-promotions-common';
import {
  PromotionPlan,
  replacedIn,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { queryPipeline } from '../changePipeline';
import { PipelineAccess } from '../PipelineAccess';

/** Returns what a promotion replaces, which is final only once it has started. */
export async function replacedBy(
  access: PipelineAccess,
  { promotion, plan }: { promotion: Promotion; plan: PromotionPlan },
): Promise<HeldVersions> {
  const { phase, pipelineId, stage, freight } = promotion;
  const live =
    phase === 'Pending' &&
    (await queryPipeline(
      access,
      pipelineId,
      snapshot => replacedIn(snapshot, stage, freight),
      { freight, forDisplay: true },
    ));
  return live || (plan.actual ?? { freight: plan.replaces });
}
