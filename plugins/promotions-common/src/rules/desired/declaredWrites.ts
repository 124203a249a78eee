import { hasTemplate, renderKnown } from '../../document/checks/configuration';
import {
  expressionsIn,
  knownValues,
  stepValues,
} from '../../document/referencedPlaces';
import { variablesOf } from '../../expression/uses';
import { pathSegments } from '../../lib/pathSegments';
import { Pipeline, Stage, StepDefinition } from '../../model';
import { isProposal, proposingStep } from '../../execution/steps/effects';
import { isRecord } from '../../lib/isRecord';
import { StepDeclarations, StepVersionField } from '../../document/registry';
import { GIT_STEP } from '../../document/gitSteps';

/** The declaration of one `git-push` step in the document. */
export interface DeclaredWrite {
  /** Index of the step. */
  step: number;
  target?: string;
  /** Absent if it is known only during a promotion. */
  repository?: string;
  /** Absent if the repository or branch is known only during a promotion. */
  destination?: {
    repository: string;
    /** Absent for the default branch. */
    branch?: string;
  };
  /** Whether it pushes to the branch of a pull request for the destination. */
  isProposal: boolean;
  fields: StepVersionField[];
  /**
   * The files of those fields, with one list for each step. A step changes one
   * file of its list, such as `kustomization.yaml` or `kustomization.yml`.
   */
  files: string[][];
}

type Config = Record<string, unknown>;

interface KnownStep extends Pick<StepDefinition, 'uses' | 'target'> {
  index: number;
  config: Config;
}

/** Looks up the declarations of a step's runner. */
export type DeclarationsOf = (uses: string) => StepDeclarations | undefined;

/**
 * Finds where the steps of a stage write the version, without running them.
 *
 * @param options - `steps` are those of a promotion, repeated for each target.
 * `images` are the repositories of the images that the stage can receive.
 */
export function declaredWrites(options: {
  stage: Stage;
  steps: StepDefinition[];
  pipeline: Pick<Pipeline, 'name'> & { id: string; entityRef: string };
  entity: Record<string, unknown>;
  images: string[];
  runnerOf: DeclarationsOf;
}): DeclaredWrite[] {
  const { stage, pipeline, entity, images, runnerOf } = options;
  if (!options.steps.some(({ uses }) => uses === GIT_STEP.push)) {
    return [];
  }
  const known = knownValues(stage, pipeline, entity);
  const steps = options.steps.map((step, index): KnownStep => {
    const target = stage.targets.find(({ name }) => name === step.target);
    const config = renderKnown(step.with, stepValues(step, known, target));
    return { ...step, index, config: isRecord(config) ? config : {} };
  });
  return steps
    .filter(({ uses }) => uses === GIT_STEP.push)
    .map(push => {
      const before = steps.filter(
        ({ index, target }) =>
          index < push.index && (target ?? push.target) === push.target,
      );
      const directory = pathOf(push.config.path);
      const clone = before
        .filter(({ uses }) => uses === GIT_STEP.clone)
        .find(({ config }) => pathOf(config.path) === directory);
      const url = clone?.config.url;
      const request = proposingStep(push, steps);
      const prefix = directory ? `${directory}/` : '';
      const byStep = before.map(step =>
        fieldsOf(runnerOf(step.uses), step.config, images)
          .filter(({ path }) => path.startsWith(prefix))
          .map(field => ({ ...field, path: field.path.slice(prefix.length) }))
          .filter(field => !hasTemplate(field)),
      );
      return {
        step: push.index,
        target: push.target,
        ...(typeof url === 'string' &&
          !hasTemplate(url) && { repository: url }),
        destination: clone && destinationOf(clone, push, request),
        isProposal: isProposal(push, steps),
        fields: byStep.flat(),
        files: byStep
          .filter(fields => fields.length > 0)
          .map(fields => [...new Set(fields.map(({ path }) => path))]),
      };
    });
}

function destinationOf(
  clone: KnownStep,
  push: KnownStep,
  request: KnownStep | undefined,
): DeclaredWrite['destination'] {
  const { url: repository, branch: cloned } = clone.config;
  const branch = (request ?? push).config.targetBranch ?? cloned;
  return typeof repository === 'string' &&
    (branch === undefined || typeof branch === 'string') &&
    !hasTemplate([repository, branch ?? ''])
    ? { repository, branch }
    : undefined;
}

function pathOf(path: unknown): string {
  return pathSegments(String(path ?? '')).join('/');
}

function fieldsOf(
  runner: StepDeclarations | undefined,
  config: Config,
  images: string[],
): StepVersionField[] {
  try {
    return (runner?.versionFields?.(config, { images, isVersion }) ?? []).map(
      field => ({ ...field, path: pathOf(field.path) }),
    );
  } catch {
    // The step reports an invalid configuration when it runs.
    return [];
  }
}

/** A value with a secret is never a field, because its value is shown. */
function isVersion(value: unknown): boolean {
  const variables = variablesIn(value);
  return variables.includes('freight') && !variables.includes('secrets');
}

/** The variables that the expressions in a value read. */
export function variablesIn(value: unknown): string[] {
  return expressionsIn(value).flatMap(({ expression }) => [
    ...variablesOf(expression),
  ]);
}
