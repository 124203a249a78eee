import { decide } from '../decision';
import { fingerprint } from '../decision/fingerprint';
import { freightById } from '../decision/lists';
import { toldHere } from '../decision/toldHere';
import { declaredTasks } from '../lifecycle';
import {
  Freight,
  PipelineSnapshot,
  Requirement,
  Stage,
  StageRun,
  TaskAuthorization,
  TaskDefinition,
  TaskPhase,
  TaskPlan,
} from '../model';
import { currentFacts, planDefinition, releasePlan } from '../releasePlan';
import { put } from '../state/lists';
import type { PromotionFacts } from '../steps/variables';
import { isOpen } from './gates';

const HOW_TO_AUTHORIZE =
  'To authorize it, get the approvals that the stage requires and run the tasks again.';

/** A task's plan, and whether it may write. @public */
export interface PlannedTask {
  definition: TaskDefinition;
  plan: TaskPlan;
  /** Why it may not write to the places of its environment. */
  readOnly?: string;
}

/**
 * Records that the tasks of the stage have passed its decision for the members.
 *
 * @param facts - The inputs that passed it. Defaults to the current ones.
 * @public
 */
export function authorizeTasks<S extends PipelineSnapshot>(
  snapshot: S,
  stage: Stage,
  members: readonly Freight[],
  facts = currentFacts(snapshot, stage, members),
): S {
  const { environment } = stage;
  if (environment === undefined) {
    return snapshot;
  }
  const added = members.map((member): TaskAuthorization => {
    const freight = [
      ...facts.freight.filter(({ id }) => id === member.id),
      ...facts.freight.filter(({ id }) => id !== member.id),
    ];
    return {
      stage: stage.name,
      origin: member.origin,
      environment,
      freight: member.id,
      definition: { ...stage, promotion: { ...stage.promotion, steps: [] } },
      inputs: inputsOf(stage, { ...facts, freight }),
    };
  });
  return {
    ...snapshot,
    taskAuthorizations: put(snapshot.taskAuthorizations ?? [], added, one =>
      JSON.stringify([one.stage, one.origin]),
    ),
  };
}

/**
 * Returns the stage whose tasks a run executes. In an environment, the first
 * round after a promotion has that promotion's tasks, whatever was edited since.
 *
 * @internal
 */
export function taskSource(
  snapshot: PipelineSnapshot,
  stage: Stage,
  run: StageRun,
): Stage {
  const authorization = authorizationOf(snapshot, run);
  return authorization && continuesPromotion(run)
    ? authorization.definition
    : stage;
}

/**
 * Plans the tasks of a phase that begins now.
 *
 * @param options - `stage` is that of the current document
 * @public
 */
export function planTasks(options: {
  snapshot: PipelineSnapshot;
  stage: Stage;
  run: StageRun;
  phase: TaskPhase;
  now: Date;
}): PlannedTask[] {
  const { snapshot, stage, run, phase } = options;
  const source = taskSource(snapshot, stage, run);
  const authorization = authorizationOf(snapshot, run);
  const obstacle = authorization && obstacleOf(options);
  return declaredTasks(source, phase).map(definition => {
    const plan = { stage: stageOfTask(source, definition, run) };
    if (run.environment === undefined) {
      return { definition, plan };
    }
    if (!authorization || !covers(authorization, phase, definition, plan)) {
      const readOnly = `This task is read-only, because no promotion or rerun has authorized it in its current form. ${HOW_TO_AUTHORIZE}`;
      return { definition, plan, readOnly };
    }
    return obstacle
      ? { definition, plan, readOnly: obstacle }
      : {
          definition,
          plan: { ...plan, inputs: inputsFor(authorization, run) },
        };
  });
}

/**
 * Returns why an authorized task may no longer write: a value that it reads,
 * such as an annotation of the entity, has changed.
 *
 * @public
 */
export function changedInputRefusal(
  { stage, inputs: authorized }: TaskPlan,
  facts: PromotionFacts,
): string | undefined {
  const changed =
    authorized &&
    Object.entries(inputsOf(stage, facts)).find(
      ([path, digest]) =>
        Object.hasOwn(authorized, path) && authorized[path] !== digest,
    );
  return (
    changed &&
    `This task is read-only, because \`${changed[0]}\` has changed since it was authorized. ${HOW_TO_AUTHORIZE}`
  );
}

function authorizationOf(
  { taskAuthorizations = [], current }: PipelineSnapshot,
  run: StageRun,
): TaskAuthorization | undefined {
  const { stage, freight, environment } = run;
  const entry = current.find(
    one => one.stage === stage && one.freight === freight,
  );
  return taskAuthorizations.find(
    one =>
      environment !== undefined &&
      one.stage === stage &&
      one.origin === entry?.origin &&
      (one.environment ?? environment) === environment,
  );
}

/** The promotion's decision covers these tasks, even if a freeze began since. */
function continuesPromotion({ promotionId, round }: StageRun): boolean {
  return promotionId !== undefined && round === 1;
}

/** Returns why even unchanged tasks may not write now. */
function obstacleOf(options: {
  snapshot: PipelineSnapshot;
  stage: Stage;
  run: StageRun;
  now: Date;
}): string | undefined {
  const { snapshot, stage, run, now } = options;
  if (continuesPromotion(run)) {
    return undefined;
  }
  const freight = freightById(snapshot.freight).get(run.freight);
  // The snapshot has only the freezes of the stage's current environment.
  if (!freight || stage.environment !== run.environment) {
    return `This task is read-only, because the stage has left the environment. ${HOW_TO_AUTHORIZE}`;
  }
  const unmet = decide({ snapshot, stage, freight, now }).requirements.find(
    requirement => stopsWrites(requirement) && isOpen(requirement),
  );
  return (
    unmet &&
    `This task is read-only. ${toldHere(
      unmet,
    )} Run the tasks again when that no longer applies.`
  );
}

function stopsWrites({ kind, policy }: Requirement): boolean {
  return (
    kind === 'freeze' ||
    kind === 'rejected' ||
    (kind === 'window' && policy !== undefined)
  );
}

function covers(
  { definition: authorized }: TaskAuthorization,
  phase: TaskPhase,
  { id }: TaskDefinition,
  { stage }: TaskPlan,
): boolean {
  const task = declaredTasks(authorized, phase).find(one => one.id === id);
  return (
    task !== undefined &&
    planDefinition(stageOfTask(authorized, task, stage)).digest ===
      planDefinition(stage).digest
  );
}

/** Returns the stage with the task's steps in place of the promotion's. */
function stageOfTask(
  stage: Stage,
  { steps }: TaskDefinition,
  { environment }: { environment?: string },
): Stage {
  const {
    verification: _verification,
    promotionTasks: _promotionTasks,
    failFast: _failFast,
    ...rest
  } = stage;
  const { forEachTarget: _forEachTarget, ...promotion } = stage.promotion;
  return { ...rest, environment, promotion: { ...promotion, steps } };
}

/** Returns the digest of each value that the expressions of the stage read. */
function inputsOf(stage: Stage, facts: PromotionFacts): Record<string, string> {
  const { inputs } = releasePlan(stage, facts).inputs.content;
  return Object.fromEntries(
    Object.entries(inputs as Record<string, unknown>).map(([path, value]) => [
      path,
      fingerprint(value ?? null),
    ]),
  );
}

/** Values of one freight say nothing about another. */
function inputsFor(
  { inputs = {}, freight }: TaskAuthorization,
  run: StageRun,
): Record<string, string> {
  if (continuesPromotion(run)) {
    // These tasks read the promotion's pinned inputs, which nobody can edit.
    return {};
  }
  return Object.fromEntries(
    Object.entries(inputs).filter(
      ([path]) => freight === run.freight || !path.startsWith('freight'),
    ),
  );
}
