import {
  Stage,
  StepDefinition,
} from '@promotions/backstage-plugin-promotions-common';
import {
  DeclarationsOf,
  GIT_STEP,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  Environments,
  PipelineIdentity,
} from '../../outbound/environments/Environments';

/**
 * Whether the document alone shows that a task writes to a resource of an
 * environment. Only used to fail early: every write is checked again when it
 * happens.
 *
 * @param task - the stage of the task's plan
 */
export function writesToEnvironment(
  environments: Environments,
  task: Stage,
  pipeline: PipelineIdentity,
  runnerOf: DeclarationsOf,
): boolean {
  const steps = task.promotion.steps.filter(step => step.if === undefined);
  const writes = (step: StepDefinition) =>
    runnerOf(step.uses)?.writes?.(step.with);
  const groups = steps
    .filter(
      step => writes(step) === 'resources' || writes(step) === 'artifacts',
    )
    .map(step => [step]);
  if (steps.some(({ uses }) => uses === GIT_STEP.push)) {
    // These steps decide which repository and files the push changes.
    const git = [GIT_STEP.clone, GIT_STEP.push];
    groups.push(
      steps.filter(step => git.includes(step.uses) || writes(step) === 'files'),
    );
  }
  return groups.some(group =>
    environments.of(withOnlySteps(task, group), pipeline),
  );
}

/**
 * Returns a copy of the stage that refers only to the resources of the given
 * steps.
 */
function withOnlySteps(stage: Stage, steps: StepDefinition[]): Stage {
  const text = JSON.stringify(steps);
  const vars = Object.entries(stage.promotion.vars).filter(([name]) =>
    text.includes(`vars.${name}`),
  );
  return {
    ...stage,
    environment: undefined,
    targets: [],
    conditions: [],
    gates: [],
    promotion: { ...stage.promotion, vars: Object.fromEntries(vars), steps },
  };
}
