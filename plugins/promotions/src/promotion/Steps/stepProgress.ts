import { StepRecord } from '@promotions/backstage-plugin-promotions-common';
import { stepName } from '@promotions/backstage-plugin-promotions-common/pages';

export { stepName };

export interface StepProgress {
  /** Number of finished steps, regardless of outcome. */
  done: number;
  count: number;
  /** The running or next step. `index` is 1-based. */
  step?: { index: number; name?: string };
}

/** Returns the progress of a promotion, or undefined if it has no steps. */
export function stepProgress(steps: StepRecord[]): StepProgress | undefined {
  if (steps.length === 0) {
    return undefined;
  }
  const open = steps.filter(
    step => step.state === 'Running' || step.state === 'Pending',
  );
  const at = open.find(step => step.state === 'Running') ?? open[0];
  return {
    done: steps.length - open.length,
    count: steps.length,
    step: at && { index: steps.indexOf(at) + 1, name: at.name },
  };
}

/** Groups consecutive steps by target. */
export function stepsByTarget<T extends { target?: string }>(
  steps: T[],
): Array<{ target?: string; steps: T[] }> {
  const groups: Array<{ target?: string; steps: T[] }> = [];
  for (const step of steps) {
    const last = groups[groups.length - 1];
    if (last && last.target === step.target) {
      last.steps.push(step);
    } else {
      groups.push({ target: step.target, steps: [step] });
    }
  }
  return groups;
}
