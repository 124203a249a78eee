import {
  decide,
  freightById,
  localRequirementMessage,
  declaredTasks,
  PipelineSnapshot,
  TaskPlan,
  readsEditableFreight,
  currentFacts,
  planDefinition,
  isOpen,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  Freight,
  Requirement,
  Stage,
  StageRun,
  TaskAuthorization,
  TaskDefinition,
  TaskPhase,
} from '@promotions/backstage-plugin-promotions-common';
import { put } from './state/lists';
import { isExternalRun } from './isExternalRun';
import { inputDigests } from './taskInputs';

const HOW_TO_AUTHORIZE =
  "To authorize it, get the stage's required approvals and rerun the tasks.";

/** A task's plan, and whether it may write. */
export interface PlannedTask {
  definition: TaskDefinition;
  plan: TaskPlan;
  /** Why it may not write to its environment. */
  readOnly?: string;
}

/**
 * Records that the tasks of the stage have passed its decision for the members.
 *
 * @param facts - The inputs that passed it. Defaults to the current ones.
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
      inputs: inputDigests(stage, { ...facts, freight }),
    };
  });
  return {
    ...snapshot,
    taskAuthorizations: put(snapshot.taskAuthorizations, added, item =>
      JSON.stringify([item.stage, item.origin]),
    ),
  };
}

/**
 * Completes the authorizations that have no environment, as part of `upgradeStoredData`:
 * binds them to the current environment and inputs of their stages. Drops those of stages
 * without an environment.
 */
export function bindTaskAuthorizations<S extends PipelineSnapshot>(
  snapshot: S,
): S {
  const bind = (unbound: TaskAuthorization): TaskAuthorization[] => {
    const stage = snapshot.pipeline.stages.find(s => s.name === unbound.stage);
    if (stage?.environment === undefined) {
      return [];
    }
    const entry = snapshot.current.find(
      item => item.stage === stage.name && item.origin === unbound.origin,
    );
    const members = snapshot.freight.filter(({ id }) => id === entry?.freight);
    const facts = currentFacts(snapshot, stage, members);
    return [
      {
        ...unbound,
        environment: stage.environment,
        freight: entry?.freight,
        inputs: inputDigests(unbound.definition, facts),
      },
    ];
  };
  return {
    ...snapshot,
    taskAuthorizations: snapshot.taskAuthorizations.flatMap(item =>
      item.environment === undefined ? bind(item) : item,
    ),
  };
}

/**
 * Returns the stage whose tasks a run executes. In an environment, the first
 * round after a promotion has that promotion's tasks, whatever was edited since.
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
  return declaredTasks(source, phase).map(definition => {
    const { repeat } = definition;
    const plan = {
      stage: stageOfTask(source, definition, run),
      ...(repeat && { repeat }),
    };
    if (run.environment === undefined) {
      return { definition, plan };
    }
    if (!authorization || !covers(authorization, phase, definition, plan)) {
      const readOnly = `This task is read-only, because no promotion or rerun has authorized it in its current form. ${HOW_TO_AUTHORIZE}`;
      return { definition, plan, readOnly };
    }
    return continuesPromotion(run)
      ? { definition, plan }
      : { definition, ...restrict(plan, authorization, options) };
  });
}

function authorizationOf(
  { taskAuthorizations, current }: PipelineSnapshot,
  run: StageRun,
): TaskAuthorization | undefined {
  const { stage, freight, environment } = run;
  const entry = current.find(
    item => item.stage === stage && item.freight === freight,
  );
  return taskAuthorizations.find(
    item =>
      environment !== undefined &&
      item.stage === stage &&
      item.origin === entry?.origin &&
      item.environment === environment,
  );
}

/**
 * Whether the run is in its first round after a promotion. The promotion's decision
 * authorizes these tasks, even if a freeze has begun since, because they read its pinned
 * inputs, which users cannot edit.
 */
function continuesPromotion({ promotionId, round }: StageRun): boolean {
  return promotionId !== undefined && round === 1;
}

/**
 * Checks the inputs and the decision for a task whose definition is authorized.
 * One check is enough, because the task's inputs are pinned when it is created.
 */
function restrict(
  plan: TaskPlan,
  { inputs = {}, freight: authorizedFreight }: TaskAuthorization,
  options: {
    snapshot: PipelineSnapshot;
    stage: Stage;
    run: StageRun;
    now: Date;
  },
): Omit<PlannedTask, 'definition'> {
  const { snapshot, stage, run, now } = options;
  const unauthorized = (cause: string) => ({
    plan,
    readOnly: `This task is read-only, because ${cause}. ${HOW_TO_AUTHORIZE}`,
  });
  const freight = freightById(snapshot.freight).get(run.freight);
  // The snapshot has only the freezes of the stage's current environment.
  if (!freight || stage.environment !== run.environment) {
    return unauthorized('the stage has left the environment');
  }
  const isSameFreight = authorizedFreight === freight.id;
  const facts = currentFacts(snapshot, stage, [freight]);
  const changed = Object.entries(inputDigests(plan.stage, facts)).find(
    ([path, digest]) =>
      (isSameFreight || !path.startsWith('freight')) && inputs[path] !== digest,
  );
  if (changed) {
    return unauthorized(
      `\`${changed[0]}\` has changed since it was authorized`,
    );
  }
  const unmet = decide({ snapshot, stage, freight, now }).requirements.filter(
    isOpen,
  );
  // The authorization was given for another version, so it does not cover this version's
  // editable values, such as its metadata. This version must meet the requirements itself.
  if (
    !isSameFreight &&
    readsEditableFreight(plan.stage) &&
    !unmet.every(stopsWrites)
  ) {
    return unauthorized(
      'it reads the metadata, labels or alias of a version that does not meet the requirements of the stage',
    );
  }
  // A user who edits the document can point an external stage at an object that runs any
  // version, so a version that another tool deployed must still meet the policies.
  if (
    !isSameFreight &&
    isExternalRun(snapshot, run) &&
    unmet.some(it => it.policy !== undefined && !stopsWrites(it))
  ) {
    return unauthorized(
      'another tool has deployed a version that does not meet the requirements of a policy',
    );
  }
  const obstacle = unmet.find(stopsWrites);
  return obstacle
    ? {
        plan: { ...plan, keepsSecrets: true },
        readOnly: `This task is read-only. ${localRequirementMessage(
          obstacle,
        )} Rerun the tasks once that is resolved.`,
      }
    : { plan };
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
  { stage, repeat }: TaskPlan,
): boolean {
  const task = declaredTasks(authorized, phase).find(item => item.id === id);
  return (
    task !== undefined &&
    JSON.stringify(task.repeat) === JSON.stringify(repeat) &&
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
