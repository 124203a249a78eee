import { hasTemplate, renderKnown } from '../../document/checks/configuration';
import {
  expressionsIn,
  knownValues,
  stepValues,
} from '../../document/referencedPlaces';
import { variablesOf } from '../../expression/uses';
import { pathSegments } from '../../lib/pathSegments';
import { Pipeline, Stage, StepDefinition, VersionField } from '../../model';
import { isProposal, proposingStep } from '../../execution/steps/effects';
import { isRecord } from '../../lib/isRecord';

/** A version field as a step names it, with its key not yet parsed. */
export interface DeclaredField extends Pick<VersionField, 'path' | 'document'> {
  /** A key path as in `yaml-update`. */
  keyPath: string;
  /** Further segments below `keyPath`. */
  below: string[];
}

/** The declaration of one `git-push` step in the document. */
export interface DeclaredWrite {
  /** Index of the step. */
  step: number;
  target?: string;
  /** Absent if the repository or branch is known only during a promotion. */
  destination?: {
    repository: string;
    /** Absent for the default branch. */
    branch?: string;
  };
  /** Whether it pushes to the branch of a pull request for the destination. */
  isProposal: boolean;
  fields: DeclaredField[];
}

type Config = Record<string, unknown>;

interface KnownStep extends Pick<StepDefinition, 'uses' | 'target'> {
  index: number;
  config: Config;
}

const KUSTOMIZATIONS = [
  'kustomization.yaml',
  'kustomization.yml',
  'Kustomization',
];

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
}): DeclaredWrite[] {
  const { stage, pipeline, entity, images } = options;
  if (!options.steps.some(({ uses }) => uses === 'git-push')) {
    return [];
  }
  const known = knownValues(stage, pipeline, entity);
  const steps = options.steps.map((step, index): KnownStep => {
    const target = stage.targets.find(({ name }) => name === step.target);
    const config = renderKnown(step.with, stepValues(step, known, target));
    return { ...step, index, config: isRecord(config) ? config : {} };
  });
  return steps
    .filter(({ uses }) => uses === 'git-push')
    .map(push => {
      const before = steps.filter(
        ({ index, target }) =>
          index < push.index && (target ?? push.target) === push.target,
      );
      const directory = pathOf(push.config.path);
      const clone = before
        .filter(({ uses }) => uses === 'git-clone')
        .find(({ config }) => pathOf(config.path) === directory);
      const request = proposingStep(push, steps);
      const prefix = directory ? `${directory}/` : '';
      const fields = before
        .flatMap(step => fieldsOf(step, images))
        .filter(({ path }) => path.startsWith(prefix))
        .map(field => ({ ...field, path: field.path.slice(prefix.length) }))
        .filter(field => !hasTemplate(field));
      return {
        step: push.index,
        target: push.target,
        destination: clone && destinationOf(clone, push, request),
        isProposal: isProposal(push, steps),
        fields,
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

function pathOf(...parts: unknown[]): string {
  return parts.flatMap(part => pathSegments(String(part ?? ''))).join('/');
}

function fieldsOf(
  { uses, config }: KnownStep,
  images: string[],
): DeclaredField[] {
  const items = (file: string, keyPath: string, names: unknown[]) =>
    names.map(name => ({
      path: pathOf(config.path, file),
      keyPath,
      below: [`name=${name}`],
    }));
  const namesIn = (list: unknown) =>
    recordsIn(list)
      .filter(dependsOnVersion)
      .map(({ name }) => name);
  switch (uses) {
    case 'yaml-update':
    case 'json-update':
      return updatedFields(config);
    case 'kustomize-set-image':
      return KUSTOMIZATIONS.flatMap(file =>
        items(file, 'images', config.images ? namesIn(config.images) : images),
      );
    case 'helm-update-chart':
      return items('Chart.yaml', 'dependencies', namesIn(config.charts)).map(
        field => ({ ...field, below: [...field.below, 'version'] }),
      );
    default:
      return [];
  }
}

function updatedFields(config: Config): DeclaredField[] {
  const { set, updates, document } = config;
  return [
    ...Object.entries(isRecord(set) ? set : {}),
    ...recordsIn(updates).map(
      ({ key, value }) => [String(key), value] as const,
    ),
  ].flatMap(([keyPath, value]) =>
    versionPaths(value).map(below => ({
      path: pathOf(config.path),
      ...(document !== undefined && {
        document: document as VersionField['document'],
      }),
      keyPath,
      below,
    })),
  );
}

function recordsIn(list: unknown): Config[] {
  return Array.isArray(list) ? list.filter(isRecord) : [];
}

/** The paths of the strings in a value that depend on the version. */
function versionPaths(value: unknown): string[][] {
  if (typeof value === 'object' && value !== null) {
    return Object.entries(value).flatMap(([key, item]) =>
      versionPaths(item).map(path => [key, ...path]),
    );
  }
  return dependsOnVersion(value) ? [[]] : [];
}

/** A value with a secret is never a field, because its value is shown. */
function dependsOnVersion(value: unknown): boolean {
  const variables = variablesIn(value);
  return variables.includes('freight') && !variables.includes('secrets');
}

/** The variables that the expressions in a value read. */
export function variablesIn(value: unknown): string[] {
  return expressionsIn(value).flatMap(({ expression }) => [
    ...variablesOf(expression),
  ]);
}
