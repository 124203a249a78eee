import { isControlFlow, Stage } from './pipeline';

/**
 * Whether users and policies can promote to a stage. One that takes no
 * promotions has no suggestion, queue, pause or rollback either.
 */
export function takesPromotions(stage: Stage): boolean {
  return !isControlFlow(stage) && !stage.external;
}

/** Explains why an external stage takes no promotion. */
export function describeExternal({ name }: Pick<Stage, 'name'>): string {
  return `Another tool deploys ${name}.`;
}

/**
 * Returns the stage with the steps that name its files and objects. Use it to
 * find out where a stage deploys, and never to run anything.
 */
export function withDescribingSteps(stage: Stage): Stage {
  const { external, promotion } = stage;
  return external
    ? { ...stage, promotion: { ...promotion, steps: external.steps } }
    : stage;
}

/** Explains why a stage with `forwardOnly` is not rolled back. */
export function describeForwardOnly({ name }: Pick<Stage, 'name'>): string {
  return `${name} only moves forward. Promote a fix.`;
}
