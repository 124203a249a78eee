import {
  StepDefinition,
  StepRecord,
} from '@promotions/backstage-plugin-promotions-common';

/** Creates a pending record for each step. */
export function stepRecords(steps: readonly StepDefinition[]): StepRecord[] {
  return steps.map((step, index) => ({
    index,
    id: step.id,
    uses: step.uses,
    name: step.name,
    state: 'Pending',
    attempts: 0,
    consecutiveErrors: 0,
    ...(step.target !== undefined && { target: step.target }),
    ...(step.bundle && { bundle: step.bundle.id }),
  }));
}
