import { repositoryKey } from '../../lib/forges/addresses';
import { OutsideRevision } from '../../model';
import { commitOf } from '../../versions/revision';
import { isProposal, PartialStep, proposingStep } from './effects';

type Branch = Pick<OutsideRevision, 'repository' | 'branch'>;

/** A revision that a step published, or a write that it may have made. */
export interface StepWrite<Step> extends Partial<OutsideRevision> {
  step: Step;
  /** `proposed` changes nothing until a pull request is merged. */
  result: 'landed' | 'proposed' | 'unchanged' | 'unknown';
}

/**
 * Returns what the steps of one promotion or task wrote, in their order. A step
 * that ran and reported nothing is `unknown`, even if its runner is passive.
 */
export function writesOf<Step extends PartialStep>(
  steps: readonly Step[],
): StepWrite<Step>[] {
  return steps.flatMap((step): StepWrite<Step>[] => {
    const result = isProposal(step, steps) ? 'proposed' : 'landed';
    if (step.left) {
      return step.left.map(revision => ({
        ...revision,
        step,
        result: revision.unchanged ? 'unchanged' : result,
      }));
    }
    const isHarmless =
      !step.attempts ||
      step.state === 'Skipped' ||
      result === 'proposed' ||
      failedToOpenRequest(step, steps);
    return isHarmless ? [] : [{ step, result: 'unknown' }];
  });
}

/** Whether the write created a revision, on whichever branch. */
export function isPublished({ result }: StepWrite<unknown>): boolean {
  return result === 'landed' || result === 'proposed';
}

/** Finds the first commit that the steps put on a branch, or found there. */
export function writeOn<Step extends PartialStep>(
  branch: Branch,
  steps: readonly Step[],
): StepWrite<Step> | undefined {
  return writesOf(steps).find(
    write => isSameBranch(write, branch) && commitOf(write.revision ?? ''),
  );
}

export function isSameBranch(a: Branch, b: Branch): boolean {
  return (
    a.branch === b.branch &&
    repositoryKey(a.repository ?? '') === repositoryKey(b.repository ?? '')
  );
}

/**
 * Whether an `http` step that was meant to open a pull request has not succeeded. That
 * purpose is assumed if it follows a push to a generated branch that has no `git-open-pr`
 * step.
 */
function failedToOpenRequest(step: PartialStep, steps: readonly PartialStep[]) {
  return (
    step.uses === 'http' &&
    step.state !== 'Succeeded' &&
    steps
      .slice(0, steps.indexOf(step))
      .filter(({ target }) => target === step.target)
      .some(push => isProposal(push, steps) && !proposingStep(push, steps))
  );
}
