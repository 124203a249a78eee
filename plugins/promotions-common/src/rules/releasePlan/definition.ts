import { Stage, StepBundle, StepDefinition, TaskDefinition } from '../../model';
import { pathOf } from '../../execution/steps/scope';

/**
 * Returns the parts of a stage that decide what a release writes. Names,
 * descriptions and gates are omitted. A stage of the document and the copy that
 * a promotion stores give the same result.
 */
export function definitionOf(stage: Stage): Record<string, unknown> {
  const { promotion, verification, promotionTasks } = stage;
  return {
    environment: stage.originalEnvironment ?? stage.environment,
    targets: (stage.plannedAs ?? stage).targets,
    forEachTarget: promotion.forEachTarget || undefined,
    vars: promotion.vars,
    ...stepsOf(declaredSteps(stage)),
    verification: tasksOf(verification?.tasks),
    promotionTasks: tasksOf(promotionTasks),
  };
}

/** A promotion stores each step once per target; this returns one copy. */
export function declaredSteps({ promotion }: Stage): StepDefinition[] {
  const firstTarget = promotion.steps[0]?.target;
  return promotion.steps.filter(({ target }) => target === firstTarget);
}

/** Returns the steps of the verification and promotion tasks. */
export function taskSteps({
  verification,
  promotionTasks = [],
}: Stage): StepDefinition[] {
  return [...(verification?.tasks ?? []), ...promotionTasks].flatMap(
    ({ steps }) => steps,
  );
}

function tasksOf(tasks: readonly TaskDefinition[] = []) {
  return Object.fromEntries(
    tasks.map(({ id, blocking, repeat, steps }) => [
      id,
      { blocking, ...(repeat && { repeat }), ...stepsOf(steps) },
    ]),
  );
}

/** Keyed by ID, so that an inserted step is reported as one change. */
function stepsOf(steps: readonly StepDefinition[]) {
  const entries = steps.map(step => {
    const { id: _id, name: _name, target: _target, bundle, ...rest } = step;
    const id = pathOf(step).join('/');
    return [id, { ...rest, bundle: bundle && bundleOf(bundle) }] as const;
  });
  return {
    steps: Object.fromEntries(entries),
    stepOrder: entries.map(([id]) => id),
  };
}

function bundleOf({ name: _name, parent, ...rest }: StepBundle): object {
  return { ...rest, parent: parent && bundleOf(parent) };
}
