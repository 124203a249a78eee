import {
  Promotion,
  StepDefinition,
  StepRecord,
} from '@promotions/backstage-plugin-promotions-common';
import { writesOf } from '@promotions/backstage-plugin-promotions-common/engine';
import { StepRunner } from '@promotions/backstage-plugin-promotions-node';

/**
 * Determines whether the steps of a promotion have changed the stage's desired
 * state.
 */
export function desiredStateAfter(
  steps: StepRecord[],
  definitions: ReadonlyArray<Pick<StepDefinition, 'uses' | 'with'>>,
  runnerOf: (
    uses: string,
  ) => Pick<StepRunner, 'preview' | 'pure' | 'passive' | 'writes'> | undefined,
): Promotion['desiredState'] {
  const writes = writesOf(
    steps.map(step => ({ ...step, config: definitions[step.index].with })),
  );
  if (writes.some(({ result }) => result === 'landed')) {
    return 'Changed';
  }
  const isHarmless = ({ index, uses }: StepRecord) => {
    const runner = runnerOf(uses);
    const written = runner?.writes?.(definitions[index].with);
    return (
      runner?.passive ||
      runner?.preview ||
      runner?.pure ||
      written === 'nothing' ||
      written === 'files'
    );
  };
  return writes.some(it => it.result === 'unknown' && !isHarmless(it.step))
    ? 'Unknown'
    : undefined;
}
