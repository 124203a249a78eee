import type { PipelineDocument } from '@promotions/backstage-plugin-promotions-common';
import {
  GIT_STEP,
  RECOMMENDED_ROLLBACK_TRIGGERS,
  ROLLBACK_TRIGGERS,
  SYNC_STEPS,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { unique } from '../lists';
import { GeneratedPipeline } from '../Needs';

/** Groups the automated stages of a pipeline, with one group per policy. */
export function groupAutomatedStages({ needs, document }: GeneratedPipeline) {
  const stagesThatNeed = (type: 'autoPromotion' | 'autoRollback') =>
    unique(needs.ofType(type).map(need => need.stage));
  const rolledBack = stagesThatNeed('autoRollback');
  const byStep = rolledBack.filter(it => deploysByRequestOrJob(document, it));
  return [
    {
      suffix: 'promote',
      stages: stagesThatNeed('autoPromotion'),
      settings: { autoPromotion: true },
    },
    {
      suffix: 'rollback',
      stages: rolledBack.filter(it => !byStep.includes(it)),
      settings: {
        autoRollback: true,
        rollbackOn: [...RECOMMENDED_ROLLBACK_TRIGGERS],
      },
    },
    {
      suffix: 'rollback',
      stages: byStep,
      settings: { autoRollback: true, rollbackOn: [...ROLLBACK_TRIGGERS] },
    },
  ].filter(({ stages }) => stages.length > 0);
}

/**
 * Whether an `http` step or a Job is the deployment, so that a failed deployment
 * is only reported as a failed step.
 */
function deploysByRequestOrJob({ spec }: PipelineDocument, stage: string) {
  const expand = (
    steps: Array<{ uses: string }> = [],
    outer: string[] = [],
  ): string[] =>
    steps.flatMap(({ uses }) =>
      uses.startsWith('task:') && !outer.includes(uses)
        ? expand(spec.tasks?.[uses.slice('task:'.length)]?.steps, [
            ...outer,
            uses,
          ])
        : [uses],
    );
  const own = spec.stages.find(({ name }) => name === stage)?.promotion;
  const kinds = expand(own?.steps);
  return (
    kinds.some(uses => uses === 'http' || uses === 'kubernetes-job') &&
    !kinds.some(uses => uses === GIT_STEP.push || SYNC_STEPS.includes(uses))
  );
}
