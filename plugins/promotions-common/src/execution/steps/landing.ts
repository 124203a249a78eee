import { SYNC_STEPS } from '../../document/controllerSteps';
import { GIT_STEP } from '../../document/gitSteps';
import { Landing, Promotion, StepDefinition, StepRecord } from '../../model';
import { rolloutState } from '../../model/landing';
import { hasEnded, STEPS_THAT_WAIT_FOR_MERGE } from './phase';
import { CONTROLLER_STEPS } from './superseding';
import { StepWrite, writesOf } from './writes';

type Definitions = ReadonlyArray<Pick<StepDefinition, 'uses' | 'with'>>;

/** Returns what a step's runner declares about its effects. */
type EffectsOf = (uses: string) =>
  | {
      preview?: unknown;
      pure?: boolean;
      passive?: boolean;
      writes?(config: Record<string, unknown>): string | undefined;
    }
  | undefined;

/** The part of a landing that follows from the steps. */
export type LandedSteps = Pick<
  Landing,
  'state' | 'at' | 'uncertain' | 'rollout'
>;

const PUBLISHING = [GIT_STEP.push, ...STEPS_THAT_WAIT_FOR_MERGE];

/**
 * Derives from the steps whether and when a promotion changed its stage. Returns undefined
 * while no step may have changed a target. An open pull request is not a change.
 */
export function findLanding(
  steps: StepRecord[],
  definitions: Definitions,
  runnerOf: EffectsOf,
): LandedSteps | undefined {
  // Do not count a running push as a possible change. It checks for an abort just
  // before it writes, so it can still be stopped.
  const changes = changesOf(steps, definitions, runnerOf).filter(
    ({ step, result }) =>
      result === 'landed' || step.uses !== GIT_STEP.push || hasEnded(step),
  );
  const remains = (kinds: readonly string[]) =>
    steps.some(step => !hasEnded(step) && kinds.includes(step.uses));
  const certain = changes.filter(({ result }) => result === 'landed');
  const [at] = (certain.length > 0 ? certain : changes)
    .flatMap(({ step }) => timeOfChange(step) ?? [])
    .sort();
  if (at === undefined) {
    return undefined;
  }
  const isPublished = certain.some(it => it.branch || !remains(PUBLISHING));
  const rollout = findRolloutProblem(steps);
  const state = isPublished ? 'landed' : 'possible';
  return {
    state: remains(STEPS_THAT_WAIT_FOR_MERGE) ? 'partial' : state,
    at,
    ...(certain.length === 0 && { uncertain: true }),
    ...(rollout && { rollout }),
  };
}

/** Finds a rollout that is blocked, or had not succeeded when its step ended. */
export function findRolloutProblem(
  steps: Array<Pick<StepRecord, 'uses' | 'state' | 'output' | 'message'>>,
): Landing['rollout'] {
  const problems = steps.flatMap(({ uses, state: phase, output, message }) => {
    const { data: state } = rolloutState.safeParse(output?.rollout);
    const isProblem =
      phase === 'Running' ? state === 'blocked' : phase !== 'Aborted';
    return state && isProblem && CONTROLLER_STEPS.includes(uses)
      ? { state, message }
      : [];
  });
  // A failure on one target counts, whatever keeps the version from another.
  return (
    problems.find(hasRolloutFailed) ??
    problems.find(it => it.state === 'running') ??
    problems.at(0)
  );
}

/** Whether the deployment tool has tried the version, without success. */
export function hasRolloutFailed(rollout: Landing['rollout']): boolean {
  return rollout?.state === 'failed' || rollout?.state === 'undone';
}

/**
 * A merge can be noticed minutes later. A push writes at its end, and any other
 * step may write at its start.
 */
function timeOfChange(step: StepRecord): string | undefined {
  const { uses, output, startedAt, finishedAt = startedAt } = step;
  if (typeof output?.mergedAt === 'string' && finishedAt) {
    return [output.mergedAt, finishedAt].sort()[0];
  }
  return PUBLISHING.includes(uses) ? finishedAt : (startedAt ?? finishedAt);
}

/** Whether the steps of a promotion have changed the stage's desired state. */
export function desiredStateAfter(
  steps: StepRecord[],
  definitions: Definitions,
  runnerOf: EffectsOf,
): Promotion['desiredState'] {
  const changes = changesOf(steps, definitions, runnerOf);
  if (changes.length === 0) {
    return undefined;
  }
  return changes.some(it => it.result === 'landed') ? 'Changed' : 'Unknown';
}

/** Returns the writes that may have changed a target. */
function changesOf(
  steps: StepRecord[],
  definitions: Definitions,
  runnerOf: EffectsOf,
): StepWrite<StepRecord>[] {
  const configured = steps.map(step => ({
    ...step,
    config: definitions[step.index]?.with,
  }));
  // A tag or a copied image changes nothing before the push or merge that uses it.
  const isPrepared = ({ index, target }: StepRecord) =>
    steps.some(
      later =>
        later.index > index &&
        later.target === target &&
        PUBLISHING.includes(later.uses) &&
        later.state !== 'Succeeded' &&
        later.state !== 'Skipped',
    );
  return writesOf(configured).filter(({ step, result, branch }) => {
    const runner = runnerOf(step.uses);
    const written = runner?.writes?.(step.config);
    const isArtifact = written === 'artifacts' || step.uses === GIT_STEP.tag;
    if (isArtifact && !branch && isPrepared(step)) {
      return false;
    }
    return (
      result === 'landed' ||
      (result === 'unknown' && !isHarmless(runner, step.config))
    );
  });
}

/** Whether a step declares that it changes nothing outside its working directory. */
export function isHarmless(
  runner: ReturnType<EffectsOf>,
  config: Record<string, unknown>,
): boolean {
  const written = runner?.writes?.(config);
  return Boolean(
    runner?.passive ||
    runner?.preview ||
    runner?.pure ||
    written === 'nothing' ||
    written === 'files',
  );
}

/**
 * Whether a stage may create an artifact before it deploys it: a step such as a
 * workflow, a Job or a git tag precedes its first push or sync. Without either,
 * its last step with an effect is the deployment. Copies are not counted,
 * because their destinations are known.
 */
export function mayBuildArtifacts(
  { promotion: { steps } }: { promotion: { steps: Definitions } },
  runnerOf: EffectsOf,
): boolean {
  const effects = steps.filter(
    ({ uses, with: config }) =>
      uses === GIT_STEP.tag ||
      (!isHarmless(runnerOf(uses), config) &&
        runnerOf(uses)?.writes?.(config) !== 'artifacts'),
  );
  const deploying = [GIT_STEP.push, ...SYNC_STEPS];
  return effects.length > 1 && !deploying.includes(effects[0].uses);
}
