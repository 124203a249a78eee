import {
  Promotion,
  StepRecord,
} from '@promotions/backstage-plugin-promotions-common';
import { StepRunner } from '@promotions/backstage-plugin-promotions-node';

/** Built-in steps that deploy nothing, or report it in `left` when they do. */
const PASSIVE = new Set([
  'git-merge-pr',
  'git-open-pr',
  'git-wait-for-pr',
  'notify',
  'set-alias',
  'set-metadata',
  'wait',
  'wait-for-approval',
  'wait-for-condition',
  'wait-for-deployment',
]);

/**
 * Determines whether an unsuccessful promotion has already changed the stage's
 * desired state.
 */
export function desiredStateAfter(
  steps: StepRecord[],
  runnerOf: (uses: string) => Pick<StepRunner, 'preview' | 'pure'> | undefined,
): Promotion['desiredState'] {
  const started = steps.filter(
    step => step.attempts > 0 && !onlyProposes(step, steps),
  );
  if (started.some(({ left }) => left?.some(({ unchanged }) => !unchanged))) {
    return 'Changed';
  }
  const mayHaveChanged = ({ uses, state, left }: StepRecord) => {
    const runner = runnerOf(uses);
    return (
      !PASSIVE.has(uses) &&
      !runner?.preview &&
      !runner?.pure &&
      state !== 'Skipped' &&
      left === undefined
    );
  };
  return started.some(mayHaveChanged) ? 'Unknown' : undefined;
}

/** A push for a pull request changes nothing until the request is merged. */
function onlyProposes(push: StepRecord, steps: StepRecord[]): boolean {
  const next = steps.find(
    ({ index, target, uses }) =>
      index > push.index &&
      target === push.target &&
      (uses === 'git-open-pr' || uses === 'git-push'),
  );
  return push.uses === 'git-push' && next?.uses === 'git-open-pr';
}
