import {
  memberDecisions,
  PipelineSnapshot,
  PromotionFacts,
  PromotionPlan,
  currentFacts,
  planDefinition,
  releasePlan,
  stepName,
  compareInstants,
  desiredStatesOf,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  Promotion,
  RetryStart,
  StepRecord,
} from '@promotions/backstage-plugin-promotions-common';
import { stepRecords } from '../stepRecords';
import { hasCleanupRun, RestartReason, reusableSteps } from './reusableSteps';
import { RunnerTraits, unfinishedJobs } from './jobs';

/**
 * Without a known desired state, changes that bypass Promotions cannot be
 * detected. This limits how long they have to accumulate, and how long a job
 * is assumed to run.
 */
const MAX_AGE_MS = 24 * 60 * 60_000;

const CAUSES: Record<RestartReason, string> = {
  NothingToReuse: 'no earlier result can be reused',
  StepsChanged: 'the steps changed',
  InputsChanged: 'the inputs of the steps changed',
  StageChanged: 'the stage has changed since the failure',
  Expired:
    'the failure is more than a day old, and git does not show whether the stage has changed',
  LockReleased: 'a lock was released',
  CleanupRan: 'a step ran after the failure and may have undone earlier steps',
  PullRequestNotMerged: 'the pull request was not merged',
  EffectsWithdrawn: 'the effects of a step were withdrawn',
  DeploymentFailed: 'the deployment failed',
  SecretOutputs: 'a step has secret outputs',
  UsesPromotionId: 'the steps depend on the promotion ID',
  WorkDirLost: 'the working directory could not be rebuilt',
};

/** A promotion that started and did not succeed. */
export interface FailedAttempt {
  promotion: Promotion;
  plan: PromotionPlan;
  steps: StepRecord[];
  /** The inputs of its steps, if they are stored. */
  facts?: PromotionFacts;
  /** Whether another promotion has started in the stage since. */
  isFollowed: boolean;
}

export interface RetryPlan {
  start: RetryStart;
  /** Why the retry must not be created. */
  refusal?: string;
  /** Absent if the retry starts from the beginning. */
  reuse?: {
    /** One record per step: reused, or pending. */
    steps: StepRecord[];
    /** The promotions that ran the reused steps. */
    from: Promotion[];
  };
}

interface RetryOptions {
  snapshot: PipelineSnapshot;
  retry: Pick<Promotion, 'planDigest'>;
  /** Absent if no earlier attempt started. */
  failed: FailedAttempt | undefined;
  runnerOf(uses: string): RunnerTraits | undefined;
  now: Date;
}

/**
 * Decides where a retry starts. It continues if it would run the same plan, the
 * stage is as the failure left it, and the effects of the reused steps stand.
 */
export function planRetry(options: RetryOptions): RetryPlan {
  const { failed, runnerOf, now } = options;
  const plan = planStart(options);
  const { restartReason } = plan.start;
  // Something else has replaced the result of the earlier job.
  if (!failed || failed.isFollowed || restartReason === 'StageChanged') {
    return plan;
  }
  const { createdAt, finishedAt = createdAt } = failed.promotion;
  const ended = { stage: failed.plan.stage, steps: failed.steps, runnerOf };
  const repeated = unfinishedJobs(ended).find(
    ({ index }) => !plan.reuse?.steps[index].reusedFrom,
  );
  if (!repeated || now.getTime() - Date.parse(finishedAt) > MAX_AGE_MS) {
    return plan;
  }
  const name = stepName(repeated);
  const cause = restartReason ? ` because ${CAUSES[restartReason]}` : '';
  const refusal = `The job of step '${name}' may still be running, and a retry would start another one${cause}. Wait for the job or cancel it, and then promote the version again instead of retrying.`;
  return { ...plan, refusal };
}

function planStart(options: RetryOptions): RetryPlan {
  const { snapshot, retry, failed, runnerOf, now } = options;
  if (!failed) {
    return restart('NothingToReuse');
  }
  const { promotion, plan, steps } = failed;
  const ended = { stage: plan.stage, steps, runnerOf };
  const change = changeSince(snapshot, retry, failed, now);
  if (change || hasCleanupRun(ended)) {
    return restart(change ?? 'CleanupRan');
  }
  if (steps.some(({ errorCode }) => errorCode === 'WorkDirLost')) {
    return restart('WorkDirLost');
  }
  const targets = [...new Set(steps.map(({ target }) => target))].map(target =>
    reusableSteps(ended, target),
  );
  const reused = new Set(targets.flatMap(target => target.steps));
  const remaining = steps.filter(step => !reused.has(step));
  // A step that was skipped will most likely be skipped again.
  const next =
    remaining.find(({ state }) => state !== 'Skipped') ?? remaining.at(0);
  if (!next || ![...reused].some(({ state }) => state === 'Succeeded')) {
    return restart(targets.find(({ reason }) => reason)?.reason);
  }
  const records = stepRecords(plan.stage.promotion.steps).map((fresh, index) =>
    reused.has(steps[index])
      ? { ...steps[index], reusedFrom: steps[index].reusedFrom ?? promotion.id }
      : fresh,
  );
  const { id, uses, name, target } = next;
  return {
    start: {
      continuesAt: { id, uses, name, target },
      message: `Continues at ${stepName(next)}${
        target ? ` in ${target}` : ''
      }.`,
    },
    reuse: {
      steps: records,
      from: sourcesOf(records, [...(plan.reusedFrom ?? []), promotion]),
    },
  };
}

/** Selects the promotions that ran the reused steps. */
function sourcesOf(
  steps: StepRecord[],
  promotions: Promotion[] = [],
): Promotion[] {
  return promotions.filter(({ id }) =>
    steps.some(({ reusedFrom }) => reusedFrom === id),
  );
}

function restart(restartReason: RestartReason = 'NothingToReuse'): RetryPlan {
  const message = `Starts from the beginning because ${CAUSES[restartReason]}.`;
  return { start: { restartReason, message } };
}

/** Finds a change since the failure that invalidates all of its results. */
function changeSince(
  snapshot: PipelineSnapshot,
  retry: Pick<Promotion, 'planDigest'>,
  { promotion, plan, steps, facts, isFollowed }: FailedAttempt,
  now: Date,
): RestartReason | undefined {
  const { stage } = plan;
  const startedAt = promotion.startedAt ?? promotion.createdAt;
  if (retry.planDigest !== planDefinition(stage).digest) {
    return 'StepsChanged';
  }
  const hasOtherArrived = snapshot.current.some(
    entry =>
      entry.stage === stage.name &&
      !promotion.freight.includes(entry.freight) &&
      compareInstants(entry.since, startedAt) > 0,
  );
  const desired = desiredStatesOf(snapshot, stage.name);
  if (isFollowed || hasOtherArrived || desired.some(({ change }) => change)) {
    return 'StageChanged';
  }
  const members = promotion.freight.flatMap(
    id => snapshot.freight.find(freight => freight.id === id) ?? [],
  );
  const current = releasePlan(stage, currentFacts(snapshot, stage, members));
  if (!facts || releasePlan(stage, facts).digest !== current.digest) {
    return 'InputsChanged';
  }
  // A retry that fails again does not renew the results that it reused.
  const [oldest = promotion] = sourcesOf(steps, plan.reusedFrom);
  const ageMs = now.getTime() - Date.parse(oldest.finishedAt ?? startedAt);
  const isKnown = desired.length > 0 && !desired.some(({ error }) => error);
  if (!isKnown && ageMs > MAX_AGE_MS) {
    return 'Expired';
  }
  // Another pipeline may have held the lock in between.
  const heldLock = memberDecisions(promotion.decision)
    .flatMap(({ requirements }) => requirements)
    .some(({ kind }) => kind === 'lock');
  return heldLock ? 'LockReleased' : undefined;
}
