import type { StepDefinition } from '../model';
import { CLONE_SOURCE, RENDERED } from './renderSteps';

type Config = StepDefinition['with'];
type FindStep = (id: string) => StepDefinition | undefined;

/**
 * The title that the steps of `commit` and `pull-request` store if the document
 * has no `message`. It never runs; see {@link effectiveConfig}.
 */
export function storedTitle(perTarget: boolean | undefined): string {
  const target = perTarget ? ' ${{ target.name }}' : '';
  return `\${{ stage.name }}${target}: \${{ freight.alias }}`;
}

/** The message that `notification` stores if the document has none. */
export const STORED_NOTIFICATION =
  '${{ freight.version }} will be deployed to ${{ stage.name }}.';
const ROLLBACK_NOTIFICATION =
  '${{ stage.name }} will be rolled back to ${{ freight.version }}.';

/**
 * Returns the configuration that a step runs with. Approvals are bound to the
 * stored steps, so a strategy must keep generating the steps of earlier
 * releases. Its later improvements are applied here instead.
 */
export function effectiveConfig(
  steps: readonly StepDefinition[],
  step: StepDefinition,
  isRollback = false,
): StepDefinition['with'] {
  const suffix = step.target === undefined ? '' : `@${step.target}`;
  const find: FindStep = id => steps.find(other => other.id === id + suffix);
  switch (`${step.uses} ${step.id}`) {
    case `git-clear clear${suffix}`:
      return withOutPathOnly(step.with, find);
    case `git-commit commit${suffix}`:
      return withDefaultTitle(step, 'message', find);
    case `git-open-pr open-pr${suffix}`:
      return withDefaultTitle(step, 'title', find);
    case `notify notify${suffix}`:
      // eslint-disable-next-line no-restricted-syntax -- This is an input of a stored step.
      return isRollback && step.with.message === STORED_NOTIFICATION
        ? { ...step.with, message: ROLLBACK_NOTIFICATION }
        : step.with;
    default:
      return step.with;
  }
}

/** In the `render` strategy, `git-clear` deletes only the `outPath`. */
function withOutPathOnly(config: Config, find: FindStep): Config {
  const outPath =
    config.path === RENDERED &&
    find(CLONE_SOURCE) &&
    (find('helm') ?? find('kustomize'))?.with.outPath;
  return typeof outPath === 'string' && outPath.startsWith(`${RENDERED}/`)
    ? { only: `.${outPath.slice(RENDERED.length)}`, ...config }
    : config;
}

/** Omits the stored title, so that the step uses its own default. */
function withDefaultTitle(
  step: StepDefinition,
  key: 'message' | 'title',
  find: FindStep,
): Config {
  const { [key]: title, ...rest } = step.with;
  const isStrategy =
    find('clone') &&
    !find(CLONE_SOURCE) &&
    (find('update') ?? find('set-image'));
  return isStrategy && title === storedTitle(step.target !== undefined)
    ? rest
    : step.with;
}
