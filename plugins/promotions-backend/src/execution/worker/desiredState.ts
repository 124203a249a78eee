import {
  Promotion,
  StepDefinition,
  StepRecord,
} from '@promotions/backstage-plugin-promotions-common';
import { writesOf } from '@promotions/backstage-plugin-promotions-common/engine';
import { StepRunner } from '@promotions/backstage-plugin-promotions-node';

/**
 * Determines whether an unsuccessful promotion has already changed the stage's
 * desired state.
 */
export function desiredStateAfter(
  steps: StepRecord[],
  definitions: ReadonlyArray<Pick<StepDefinition, 'uses' | 'with'>>,
  runnerOf: (uses: string) => Pick<StepRunner, 'preview' | 'pure'> | undefined,
): Promotion['desiredState'] {
  const writes = writesOf(
    steps.map(step => ({ ...step, config: definitions[step.index].with })),
  );
  if (writes.some(({ result }) => result === 'landed')) {
    return 'Changed';
  }
  const onlyReads = ({ index, uses }: StepRecord) => {
    const runner = runnerOf(uses);
    return runner?.preview || runner?.pure || isSafeRequest(definitions[index]);
  };
  return writes.some(it => it.result === 'unknown' && !onlyReads(it.step))
    ? 'Unknown'
    : undefined;
}

/** Whether the step is an HTTP request that only reads. */
function isSafeRequest(step: Pick<StepDefinition, 'uses' | 'with'>): boolean {
  const { method = 'GET' } = step.with;
  return step.uses === 'http' && (method === 'GET' || method === 'HEAD');
}
