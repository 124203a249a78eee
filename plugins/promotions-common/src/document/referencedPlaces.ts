import { renderKnown } from './checks/configuration';
import { templateExpressions } from '../expression';
import { pipelineContext, stageContext } from '../expression/gateContext';
import { memberNames } from '../expression/uses';
import {
  ClusterPlace,
  Pipeline,
  Stage,
  StepBundle,
  StepDefinition,
  withDescribingSteps,
} from '../model';
import { registryUrl } from '../versions/registryUrl';

/** The external resources that a stage's document refers to. */
export interface NamedPlaces {
  /** Strings that may be URLs. */
  addresses: ReadonlySet<string>;
  /** Strings that may be file or directory paths. */
  paths: ReadonlySet<string>;
  /** Branches and tags. */
  branches: ReadonlySet<string>;
  secrets: ReadonlySet<string>;
  targets: readonly string[];
  /** From configurations with `cluster` and `namespace` keys. */
  clusters?: readonly ClusterPlace[];
  /** The registry repositories that the stage copies to. */
  copies?: string[];
}

/** Keys that hold content rather than a location. */
const CONTENT_KEYS = new Set([
  'body',
  'comment',
  'content',
  'description',
  'from',
  'headers',
  'json',
  'labels',
  'message',
  'metadata',
  'name',
  'payload',
  'set',
  'text',
  'title',
  'values',
]);

/**
 * Returns the resources that a stage's steps, tasks, conditions and gates refer
 * to. Expressions are evaluated if their values are known before a promotion.
 *
 * @param entity - Optional. Without it, expressions that use `entity` are not
 * evaluated.
 */
export function placesNamed(
  stage: Stage,
  pipeline: Pick<Pipeline, 'name'> & { id: string; entityRef: string },
  entity?: Record<string, unknown>,
): NamedPlaces {
  const addresses = new Set<string>();
  const paths = new Set<string>();
  const branches = new Set<string>();
  const secrets = new Set<string>();
  const clusters: ClusterPlace[] = [];
  const copies: string[] = [];
  const known = knownValues(stage, pipeline, entity);
  const add = (value: unknown, values: Record<string, unknown> = known) => {
    const filled = renderKnown(value, values);
    clusters.push(...clusterIn(filled));
    for (const { key, text } of stringsIn(filled)) {
      addresses.add(text);
      (/branch|tag$/i.test(key) ? branches : paths).add(text);
    }
    for (const { expression } of expressionsIn(value)) {
      memberNames(expression, 'secrets').forEach(name => secrets.add(name));
    }
  };
  /**
   * Collects the strings of `vars` or bundle parameters as possible URLs, and their
   * secrets. The key in which a variable is used is unknown here, so it cannot be
   * recognized as a path or a branch.
   */
  const addVariables = (value: unknown) => {
    stringsIn(value).forEach(({ text }) => addresses.add(text));
    expressionsIn(value).forEach(({ expression }) =>
      memberNames(expression, 'secrets').forEach(name => secrets.add(name)),
    );
  };
  const addStep = (step: StepDefinition) => {
    for (const target of targetsOf(step, stage)) {
      const values = stepValues(step, known, target);
      add(step.with, values);
      if (step.uses === 'oci-copy') {
        copies.push(registryUrl(String(renderKnown(step.with.to, values))));
      }
    }
    for (let { bundle } = step; bundle; bundle = bundle.parent) {
      addVariables(bundle.parameters);
    }
  };
  addVariables(stage.promotion.vars);
  const tasks = [
    ...(stage.verification?.tasks ?? []),
    ...(stage.promotionTasks ?? []),
  ];
  const { steps } = withDescribingSteps(stage).promotion;
  [...steps, ...tasks.flatMap(task => task.steps)].forEach(addStep);
  for (const { config, target: name } of stage.conditions) {
    const target = stage.targets.find(item => item.name === name);
    add(config, { ...known, ...(target && { target }) });
  }
  stage.gates.forEach(gate => gate.kind === 'check' && add(gate.config));
  return {
    addresses: new Set([...addresses, ...copies]),
    copies,
    paths,
    branches,
    secrets,
    clusters,
    targets: stage.targets.map(({ name }) => name),
  };
}

/** The variables whose values are known before a promotion. */
export function knownValues(
  stage: Stage,
  pipeline: Pick<Pipeline, 'name'> & { id: string; entityRef: string },
  entity?: Record<string, unknown>,
): Record<string, unknown> {
  return {
    vars: stage.promotion.vars,
    stage: stageContext(stage),
    pipeline: pipelineContext(pipeline),
    ...(entity && { entity }),
  };
}

/** Adds the target and the bundle parameters of a step. */
export function stepValues(
  step: StepDefinition,
  known: Record<string, unknown>,
  target: Stage['targets'][number] | undefined,
): Record<string, unknown> {
  const values = { ...known, ...(target && { target }) };
  const parameters = parametersOf(step.bundle, values);
  return { ...values, ...(parameters && { parameters }) };
}

/** Lists the promotion steps for each target, with known expressions evaluated. */
export function knownSteps(
  stage: Stage,
  known: Record<string, unknown>,
): Array<{ step: StepDefinition; target?: string; config: unknown }> {
  return stage.promotion.steps.flatMap(step =>
    targetsOf(step, stage).map(target => ({
      step,
      target: target?.name,
      config: renderKnown(step.with, stepValues(step, known, target)),
    })),
  );
}

/** The targets that a step runs for. */
function targetsOf(
  { target: own }: StepDefinition,
  { promotion, targets }: Stage,
): Array<Stage['targets'][number] | undefined> {
  if (own !== undefined) {
    return targets.filter(({ name }) => name === own);
  }
  return promotion.forEachTarget ? targets : [undefined];
}

/** The `parameters` that a bundle's steps receive. */
function parametersOf(
  bundle: StepBundle | undefined,
  known: Record<string, unknown>,
): Record<string, unknown> | undefined {
  if (!bundle) {
    return undefined;
  }
  const outer = parametersOf(bundle.parent, known);
  return renderKnown(bundle.parameters, {
    ...known,
    ...(outer && { parameters: outer }),
  }) as Record<string, unknown>;
}

function clusterIn(config: unknown): ClusterPlace[] {
  const { cluster, namespace, name, selector } = Object(config) as Record<
    string,
    unknown
  >;
  return typeof cluster === 'string' && typeof namespace === 'string'
    ? [
        {
          cluster,
          namespace,
          ...(typeof name === 'string' && { name }),
          ...(typeof selector === 'string' && { selector }),
        },
      ]
    : [];
}

/** Returns none for an invalid template. */
export function expressionsIn(value: unknown) {
  try {
    return templateExpressions(value);
  } catch {
    return [];
  }
}

/** All strings in the value, each with its key. */
function stringsIn(
  value: unknown,
  key = '',
): Array<{ key: string; text: string }> {
  if (typeof value === 'string') {
    return [{ key, text: value }];
  }
  if (Array.isArray(value)) {
    return value.flatMap(item => stringsIn(item, key));
  }
  return typeof value === 'object' && value !== null
    ? Object.entries(value).flatMap(([name, item]) =>
        CONTENT_KEYS.has(name) ? [] : stringsIn(item, name),
      )
    : [];
}
