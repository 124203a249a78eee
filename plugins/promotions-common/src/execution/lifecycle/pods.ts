import { formatList } from '../../lib/sentences';
import { toInstant, toMillis } from '../../lib/time/instant';
import { StageRun, TaskState } from '../../model';
import { describePods, areNewPodsFailing, StageServing } from '../../serving';
import { DeployOutcome } from './DeployOutcome';

/**
 * How long pods must stay ready after they have failed or crashed. Twice the
 * default grace period of a terminating pod.
 */
export const MIN_READY_MS = 60_000;

/** The evidence of the workloads about the freight of one release. */
export interface PodEvidence {
  /** By target, or by `undefined` in a stage without targets, why its pods do not confirm it yet. */
  waiting: Map<string | undefined, string>;
  /** The targets whose workloads want no pods. */
  idle: Set<string | undefined>;
  isAllIdle: boolean;
  /** Also set if no listed image confirms the freight. */
  hasNoPods: boolean;
  isCrashing: boolean;
  /** The named targets in which its pods fail now. */
  failing: string[];
  /** The named targets whose workloads have only other versions. */
  replaced: string[];
  /** Set if a workload has missed its deadline. */
  failure?: string;
  /** Whether the tool calls a target unhealthy whose pods are unknown. */
  isUnhealthy: boolean;
}

type Target = StageServing['facts'][number];

export function assessPods(
  { facts }: StageServing,
  members: Array<{ freight: string; origin: string }>,
): PodEvidence {
  const all = members.flatMap(({ freight, origin }) =>
    facts
      .filter(it => it.origin === origin)
      .map(target => ({ target, ...assessTarget(target, freight) })),
  );
  const names = new Set(all.map(it => it.target.target));
  const idle = [...names].filter(name => {
    const own = all
      .map(it => it.target)
      .filter(it => it.target === name && it.workloads.length > 0);
    return own.length > 0 && own.every(it => it.isIdle);
  });
  const listTargets = (some: typeof all) =>
    some.flatMap(it => it.target.target ?? []);
  return {
    failing: listTargets(all.filter(it => it.isCrashing || it.failure)),
    replaced: listTargets(all.filter(it => it.hasOtherVersion)),
    waiting: new Map(
      all.flatMap(it => (it.waiting ? [[it.target.target, it.waiting]] : [])),
    ),
    idle: new Set(idle),
    isAllIdle: idle.length > 0 && idle.length === names.size,
    hasNoPods:
      all.length > 0 &&
      all.every(
        ({ target }) =>
          target.isIdle ||
          (!target.serving && target.report?.imageMatch === 'unconfirmed'),
      ),
    isCrashing: all.some(it => it.isCrashing),
    isUnhealthy: all.some(it => it.isUnhealthy),
    failure: all.find(it => it.failure)?.failure,
  };
}

function assessTarget(target: Target, freight: string) {
  const { workloads, serving, isIdle, incoming, report, hasNeighbors } = target;
  const own = incoming?.freight === freight ? incoming : undefined;
  const awake = workloads.filter(
    it => it.version.freight === freight && it.state !== 'idle',
  );
  const states = awake.map(it => it.state);
  const isRolledOut =
    states.length > 0 && states.every(it => it === 'rolledOut');
  const isUnhealthy =
    !serving && states.length > 0 && report?.unhealthySince !== undefined;
  return {
    waiting:
      serving && !isIdle && !isRolledOut
        ? (describePods(own) ??
          'Its workloads still have another version. If the deployment tool does not start by itself, start it')
        : undefined,
    hasOtherVersion: Boolean(serving) && !isIdle && awake.length === 0,
    isCrashing: awake.some(areNewPodsFailing) || (isUnhealthy && !hasNeighbors),
    isUnhealthy,
    failure: states.includes('failed') ? describePods(own) : undefined,
  };
}

/**
 * Holds back a version that has failed or was seen crashing, until it has stayed
 * rolled out, with pods, for a minute. A pod in a crash loop can be ready for a
 * moment, and a deployment tool calls a workload without pods healthy.
 */
export function awaitRecovery(
  run: StageRun,
  deploy: DeployOutcome,
  pods: PodEvidence,
  now: string,
): { deploy: DeployOutcome; recovery?: StageRun['recovery'] } {
  const recovery = recordFailure(run, deploy, pods);
  const wait = (message: string, state: TaskState = 'Progressing') => ({
    state,
    message,
    since: now,
  });
  if (recovery && pods.hasNoPods) {
    const { failure } = recovery;
    const message = `${
      failure ?? 'Its pods were failing'
    }. It has since been scaled to zero, and needs a minute with ready pods.`;
    return { deploy: wait(message, failure ? 'Failed' : undefined), recovery };
  }
  // A failing target can be reverted while other targets keep the version. No later release
  // then supersedes this run, so fail it instead of waiting indefinitely.
  const undone = recovery?.targets?.filter(it => pods.replaced.includes(it));
  if (undone?.length && deploy.state === 'Progressing') {
    const message = `Its pods were failing in ${formatList(
      undone,
    )}, where it has since been replaced.`;
    return { deploy: wait(message, 'Failed'), recovery };
  }
  if (!recovery || deploy.state !== 'Succeeded') {
    return { deploy, recovery };
  }
  const { rolledOutSince = now } = run.recovery ?? {};
  if (toMillis(now) - toMillis(rolledOutSince) >= MIN_READY_MS) {
    return { deploy: { ...deploy, since: now } };
  }

  return {
    deploy: wait('Its pods were failing, and must stay ready for a minute.'),
    recovery: { ...recovery, rolledOutSince },
  };
}

/**
 * Adds the current failures of the pods to the run's `recovery`. A failed deployment counts
 * only if a target is unhealthy: a failed hook, for example, says nothing about the pods.
 */
function recordFailure(
  { recovery }: StageRun,
  deploy: DeployOutcome,
  pods: PodEvidence,
) {
  const hasFailedUnseen = pods.isUnhealthy && deploy.state === 'Failed';
  const failure =
    pods.failure ??
    (hasFailedUnseen ? 'Its pods did not become ready' : recovery?.failure);
  const targets = [...new Set([...(recovery?.targets ?? []), ...pods.failing])];
  return failure || pods.isCrashing || recovery
    ? { ...(failure && { failure }), ...(targets.length > 0 && { targets }) }
    : undefined;
}

/** Returns when a recovering version will have stayed rolled out for long enough. */
export function findRecoveryEnd({ state, recovery }: StageRun) {
  return state === 'Progressing' && recovery?.rolledOutSince
    ? toInstant(toMillis(recovery.rolledOutSince) + MIN_READY_MS)
    : undefined;
}
