import { StepRecord } from '@promotions/backstage-plugin-promotions-common';

export interface StepProgress {
  /** Number of finished steps, regardless of outcome. */
  done: number;
  count: number;
  /** The running or next step. `index` is 1-based. */
  step?: { index: number; name: string };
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
    step: at && { index: steps.indexOf(at) + 1, name: stepName(at) },
  };
}

/**
 * Returns the display name of a step: its name, or else its ID without the
 * bundle and target.
 */
export function stepName(step: {
  id: string;
  name?: string;
  uses: string;
  target?: string;
  bundle?: string;
}): string {
  if (step.name) {
    return step.name;
  }
  let id = step.id;
  if (step.target !== undefined && id.endsWith(`@${step.target}`)) {
    id = id.slice(0, -step.target.length - 1);
  }
  if (step.bundle !== undefined && id.startsWith(`${step.bundle}/`)) {
    id = id.slice(step.bundle.length + 1);
  }
  return /^step-\d+$/.test(id) ? step.uses : id;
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
