import {
  renderKnown,
  EXTERNAL_CHECK_TYPES,
  declaredChecks,
  GIT_STEP,
  knownValues,
  pathsOf,
  repositoryKey,
  withDescribingSteps,
  canonicalJson,
  fingerprint,
  DeclarationsOf,
  declaredWrites,
  stageExpressions,
  planDefinition,
  mainOrigins,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  Pipeline,
  Stage,
  StepDefinition,
} from '@promotions/backstage-plugin-promotions-common';
import { promotionSteps } from './promotions';

/** One stage, before and after it was renamed. */
export interface StageRename {
  from: Stage;
  to: Stage;
  /** Whether its only target is named after it, and so was renamed too. */
  renamesTarget: boolean;
}

/** A version of a pipeline, with its stages assigned to environments. */
interface Declaration {
  pipeline: Pipeline & { id: string; entityRef: string };
  entity: Record<string, unknown>;
}

const STAGE_NAME = /\$\{\{\s*(stage\.name|promotion\.stage)\s*\}\}/g;

/** The keys of steps that describe a release, and select no destination. */
const TEXT_KEYS = new Map([
  [GIT_STEP.commit, ['message']],
  [GIT_STEP.openRequest, ['title', 'description']],
  ['notify', ['message']],
]);

/**
 * Detects a rename by identifying stages by the place that they write to. A rename is
 * exactly one removed and one added stage, with the same environment, origins and non-empty
 * version fields. A return to a former name is one too, so that a revert loses no history.
 */
export function findStageRename(
  before: Declaration,
  after: Declaration,
  runnerOf: DeclarationsOf,
): StageRename | undefined {
  const onlyIn = (one: Declaration, other: Declaration) =>
    one.pipeline.stages.filter(
      ({ name }) => !other.pipeline.stages.some(it => it.name === name),
    );
  const [removed, added] = [onlyIn(before, after), onlyIn(after, before)];
  if (removed.length !== 1 || added.length !== 1) {
    return undefined;
  }
  const [[from], [to]] = [removed, added];
  const isSameStage =
    from.environment === to.environment &&
    originsOf(from) === originsOf(to) &&
    isSamePlace({ from, to }, [before, after], runnerOf);
  const renamesTarget = [from, to].every(hasOwnTarget);
  return isSameStage || from.formerNames?.includes(to.name)
    ? { from, to, renamesTarget }
    : undefined;
}

/** Services that share an overlay differ only in their origins. */
function originsOf({ freight }: Stage): string {
  return mainOrigins(freight).sort().join();
}

/** An external stage may name no file, so its objects identify it too. */
function isSamePlace(
  { from, to }: Pick<StageRename, 'from' | 'to'>,
  [before, after]: Declaration[],
  runnerOf: DeclarationsOf,
): boolean {
  const areSame = (one: string[], other: string[]) =>
    one.length > 0 && one.join() === other.join();
  return (
    areSame(fieldsOf(from, before, runnerOf), fieldsOf(to, after, runnerOf)) ||
    (Boolean(from.external ?? to.external) &&
      areSame(listObjects(from, before), listObjects(to, after)))
  );
}

function listObjects(stage: Stage, { pipeline, entity }: Declaration) {
  const known = knownValues(stage, pipeline, entity);
  const checks = declaredChecks(withDescribingSteps(stage), known) ?? [];
  const workloads = stage.conditions
    .filter(({ type }) => type === EXTERNAL_CHECK_TYPES.kubernetes)
    .map(({ config: { revisionFrom: _, ...place } }) =>
      canonicalJson(renderKnown(place, known)),
    );
  return [...checks.map(({ watch }) => watch.type), ...workloads].sort();
}

function fieldsOf(
  stage: Stage,
  declaration: Declaration,
  runnerOf: DeclarationsOf,
): string[] {
  const steps = promotionSteps(withDescribingSteps(stage));
  const options = { ...declaration, stage, steps, images: ['any'], runnerOf };
  return declaredWrites(options)
    .flatMap(({ target, destination: to, fields }) =>
      fields.flatMap(field =>
        to
          ? canonicalJson([
              target,
              repositoryKey(to.repository),
              to.branch,
              field,
            ])
          : [],
      ),
    )
    .sort();
}

function hasOwnTarget({ name, targets }: Stage): boolean {
  return targets.length === 1 && targets[0].name === name;
}

/** Whether the plan does the same under the new name, so that approvals still cover it. */
export function keepsPlan({ from, to, renamesTarget }: StageRename): boolean {
  const [before, after] = [from, to].map(stage => {
    const steps = stage.promotion.steps.map(withNeutralLabels);
    const labeled = { ...stage, promotion: { ...stage.promotion, steps } };
    // Any other use of the name remains an input of the plan, and so differs.
    const resolved = JSON.stringify(labeled).replace(STAGE_NAME, stage.name);
    const plan: Stage = JSON.parse(resolved);
    const readsName = stageExpressions(plan)
      .flatMap(expression => pathsOf(expression, 'promotion'))
      .some(([member = 'stage']) => member === 'stage');
    const targets = renamesTarget ? stage.targets[0].labels : stage.targets;
    const name = readsName && stage.name;
    return fingerprint({ ...planDefinition(plan).content, targets, name });
  });
  return before === after;
}

/** Removes the stage's name where it only labels the release. */
function withNeutralLabels(step: StepDefinition): StepDefinition {
  const entries = Object.entries(step.with).map(([key, value]) =>
    typeof value === 'string' && isLabel(step.uses, key, value)
      ? [key, value.replace(STAGE_NAME, '<stage>')]
      : [key, value],
  );
  return { ...step, with: Object.fromEntries(entries) };
}

function isLabel(uses: string, key: string, value: string): boolean {
  const isBranch =
    (uses === GIT_STEP.push && key === 'targetBranch') ||
    (uses === GIT_STEP.openRequest && key === 'sourceBranch');
  return isBranch
    ? value.includes('${{ promotion.id }}')
    : (TEXT_KEYS.get(uses)?.includes(key) ?? false);
}

/**
 * Renames the copy of a stage that a promotion or task stores. Its expressions
 * keep reading the earlier names, so that a rename cannot redirect it.
 */
export function withNewName(
  stage: Stage,
  { from, to, renamesTarget }: StageRename,
): Stage {
  const { name, targets, plannedAs = { name, targets } } = stage;
  return {
    ...stage,
    plannedAs,
    name: to.name,
    targets: targets.map(it =>
      renamesTarget && it.name === from.name ? { ...it, name: to.name } : it,
    ),
  };
}

/** Copies the former names of stages, which no document declares, to its next version. */
export function withFormerStageNames(
  pipeline: Pipeline,
  before: Pipeline | undefined,
): Pipeline {
  const stages = pipeline.stages.map(stage => {
    const { formerNames } =
      before?.stages.find(it => it.name === stage.name) ?? {};
    return formerNames ? { ...stage, formerNames } : stage;
  });
  return { ...pipeline, stages };
}
