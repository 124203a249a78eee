import { unique } from '../lists';
import { GeneratedPipeline } from '../Needs';

/** Groups the automated stages of a pipeline, with one group per policy. */
export function groupAutomatedStages({ needs }: GeneratedPipeline) {
  const stagesThatNeed = (type: 'autoPromotion' | 'autoRollback') =>
    unique(needs.ofType(type).map(need => need.stage));
  return [
    {
      suffix: 'promote',
      stages: stagesThatNeed('autoPromotion'),
      settings: { autoPromotion: true },
    },
    {
      suffix: 'rollback',
      stages: stagesThatNeed('autoRollback'),
      settings: { autoRollback: true },
    },
  ].filter(({ stages }) => stages.length > 0);
}
