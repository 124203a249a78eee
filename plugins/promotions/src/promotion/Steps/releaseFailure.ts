import { PromotionDetails } from '@promotions/backstage-plugin-promotions-common';
import { failedPhase } from '@promotions/backstage-plugin-promotions-common/pages';
import { stepName } from './stepProgress';

export interface FailedPart {
  name: string;
  /** Link to the details: an anchor or an external URL. */
  href: string;
  message?: string;
}

/** The failed phase of a release, with its failed steps or tasks. */
export interface ReleaseFailure {
  failedPhaseName: 'steps' | 'deploy' | 'verification' | 'promotionTasks';
  parts: FailedPart[];
}

export const stepAnchor = (id: string) => `step-${id}`;
export const taskAnchor = (id: string) => `task-${id}`;

export function releaseFailure({
  phase,
  steps,
  passedOver = [],
  run,
  tasks,
}: Pick<
  PromotionDetails,
  'phase' | 'steps' | 'passedOver' | 'run' | 'tasks'
>): ReleaseFailure {
  if (phase !== 'Succeeded' || !run) {
    return {
      failedPhaseName: 'steps',
      parts: steps
        .filter(
          ({ id, state }) =>
            (state === 'Failed' || state === 'Errored') &&
            !passedOver.includes(id),
        )
        .map(step => ({
          name: stepName(step),
          href: `#${stepAnchor(step.id)}`,
          message: step.message,
        })),
    };
  }
  // A run that was superseded during re-verification had failed verification
  // before.
  const failedPhaseName = failedPhase(run) ?? 'verification';
  return {
    failedPhaseName,
    parts: tasks
      .filter(
        task =>
          task.phase === failedPhaseName &&
          task.state === 'Failed' &&
          task.blocking,
      )
      .map(task => ({
        name: task.title ?? task.name,
        href: `#${taskAnchor(task.id)}`,
        message: task.message,
      })),
  };
}

/** Returns the anchor of the running step, or of the failed step or task. */
export function activeAnchor(promotion: PromotionDetails): string | undefined {
  const running = promotion.steps.find(({ state }) => state === 'Running');
  return running
    ? stepAnchor(running.id)
    : releaseFailure(promotion).parts[0]?.href.slice(1);
}
