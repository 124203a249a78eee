import { Condition, ConditionWatch, Stage, TargetState } from '../../model';
import { conditionName } from '../../document/checkTypes';
import { parenthetical, sentence } from '../../lib/sentences';
import { SYNC_WINDOW_CLOSED } from '../../model/expectedWait';
import { hasApplied, reportAbout, targetStatesOf } from '../../serving';
import { healthTypes } from './health';
import { PodEvidence } from './pods';
import { DeployOutcome } from './DeployOutcome';

/**
 * State of the deploy phase: enough targets report the freight as deployed,
 * and then the health conditions hold. A condition counts only if it is about
 * this freight and was observed after the targets reported. Targets that have
 * not deployed the freight yet do not have to be healthy.
 *
 * @param options - `since` is when the freight entered the stage
 */
export function evaluateDeploy(options: {
  stage: Stage;
  freight: string;
  /** IDs of the stage's freight of other origins. */
  alongside?: string[];
  since: string;
  targets: TargetState[];
  conditions: Condition[];
  /** Additional conditions to watch while the freight is in the stage. */
  healthChecks?: ConditionWatch[];
  /** @internal */
  pods?: PodEvidence;
}): DeployOutcome {
  const { stage, freight, alongside = [], healthChecks = [] } = options;
  const deployed = evaluateTargets(options);
  if (deployed.state !== 'Succeeded') {
    return deployed;
  }
  const arrived = options.targets
    .filter(state => state.stage === stage.name)
    .filter(state => reportAbout(state, freight)?.phase === 'Succeeded')
    .map(({ target }) => target);
  const facts: HealthFacts = {
    watches: [...stage.conditions, ...healthChecks],
    conditions: options.conditions.filter(c => c.stage === stage.name),
    arrived,
    versions: [freight, ...alongside],
  };
  let healthySince = deployed.since;
  for (const type of healthTypes(stage, healthChecks)) {
    const health = evaluateHealth(type, deployed, facts);
    if (health.state !== 'Succeeded') {
      return health;
    }
    healthySince = later(healthySince, health.since);
  }
  return { ...deployed, since: healthySince };
}

/**
 * Explains that too few targets still run freight that was deployed. Returns
 * undefined while enough of them do.
 */
export function whyReplaced(
  stage: Stage,
  freight: string,
  targets: TargetState[],
): string | undefined {
  const [first] = lostTargets(stage, targets, state =>
    hasApplied(state, freight),
  );
  return (
    first &&
    `Verification is paused: ${first.target} reports ${first.revision} instead of this version.`
  );
}

/**
 * Returns the stage's targets that fail `hasFreight`, if fewer than the
 * required number remain. A target that has never reported remains.
 */
function lostTargets(
  stage: Stage,
  targets: TargetState[],
  hasFreight: (state: TargetState) => boolean,
): TargetState[] {
  const lost = targetStatesOf(stage, targets).filter(
    state => !hasFreight(state),
  );
  return stage.targets.length - lost.length < stage.requiredTargets ? lost : [];
}

/**
 * Evaluates the first part of the deploy phase: whether enough targets report
 * the freight.
 */
export function evaluateTargets(options: {
  stage: Pick<Stage, 'name' | 'targets' | 'requiredTargets'>;
  freight: string;
  /** When the freight entered the stage, or is assumed to have. */
  since: string;
  targets: TargetState[];
  /** A target whose pull request was closed is not waited for after a failure. */
  conditions?: Condition[];
  /** @internal */
  pods?: PodEvidence;
}): DeployOutcome {
  const {
    stage,
    freight,
    since,
    targets: all,
    conditions = [],
    pods,
  } = options;
  if (stage.targets.length === 0) {
    const waiting = pods?.waiting.get(undefined);
    return waiting
      ? { state: 'Progressing', message: sentence(waiting), since }
      : {
          state: 'Succeeded',
          message: 'The stage has no targets to wait for.',
          since,
        };
  }
  const reported = targetStatesOf(stage, all).flatMap(state => {
    const report = reportAbout(state, freight);
    // A success no longer counts once the target has deployed an unknown revision.
    // A failure still does.
    return report &&
      (report.phase !== 'Succeeded' || hasApplied(state, freight))
      ? [{ ...report, target: state.target }]
      : [];
  });
  const succeeded = selectConfirmed(
    reported.filter(target => target.phase === 'Succeeded'),
    pods,
  ).sort((a, b) => a.receivedAt.localeCompare(b.receivedAt));
  const failed = reported.filter(target => target.phase === 'Failed');
  const required = stage.requiredTargets;
  const total = stage.targets.length;
  const count = `${succeeded.length} of ${total} target${total === 1 ? '' : 's'}`;
  if (succeeded.length >= required) {
    return {
      state: 'Succeeded',
      message: `Deployed to ${count}.`,
      since: later(since, succeeded[required - 1]?.receivedAt ?? since),
    };
  }
  const declined = stage.targets.filter(
    ({ name }) =>
      !reported.some(({ target }) => target === name) &&
      conditions.some(
        c =>
          c.type === 'PullRequestOpen' &&
          c.reason === 'Closed' &&
          c.stage === stage.name &&
          c.target === name &&
          c.freight === freight,
      ),
  );
  const possible = total - failed.length - declined.length;
  if (failed.length > 0 && possible < required) {
    const why = failed
      .map(({ target, message }) => `${target}${parenthetical(message)}`)
      .join(', ');
    return {
      state: 'Failed',
      message: `Deployment failed in ${why}.`,
      since: failed.map(target => target.receivedAt).reduce(later, since),
    };
  }
  const [cause] = pods?.waiting.values() ?? [];
  return {
    state: 'Progressing',
    message: `${count} ready (${required} required).${
      cause ? ` ${sentence(cause)}` : ''
    }`,
    since,
  };
}

/**
 * Selects the targets whose pods do not contradict their report. An idle one, such
 * as a standby region, counts only once another has deployed, or if all are idle.
 */
function selectConfirmed<T extends { target: string }>(
  reported: T[],
  pods: PodEvidence | undefined,
): T[] {
  const all = reported.filter(({ target }) => !pods?.waiting.has(target));
  return pods?.isAllIdle || all.some(it => !pods?.idle.has(it.target))
    ? all
    : [];
}

interface HealthFacts {
  watches: ConditionWatch[];
  conditions: Condition[];
  /** Names of the targets that have deployed the freight. */
  arrived: string[];
  /** IDs of the freight that a result may be about. */
  versions: string[];
}

function evaluateHealth(
  type: string,
  deployed: DeployOutcome,
  { watches, conditions, arrived, versions }: HealthFacts,
): DeployOutcome {
  const ofType = <T extends { type: string }>(all: T[]) =>
    all.filter(each => each.type === type);
  const reported = ofType(conditions);
  const watched = ofType(watches);
  const all = (watched.length > 0 ? watched : reported).map(c => c.target);
  const due = all.filter(place => !place || arrived.includes(place));
  const places = due.length > 0 ? due : [all[0], ...all.slice(1)];
  let { since } = deployed;
  for (const place of places) {
    const condition = reported.find(
      ({ target, observedAt, freight, reason }) =>
        target === place &&
        // While the sync window is closed and no target has reported the freight, the
        // condition may still describe the previous version.
        (arrived.length > 0 || reason !== SYNC_WINDOW_CLOSED) &&
        observedAt >= deployed.since &&
        (freight === undefined || versions.includes(freight)),
    );
    if (condition?.status !== 'True') {
      const message = describeMissing(conditionName(type), place, condition);
      return { state: 'Progressing', message, since: deployed.since };
    }
    since = later(since, condition.lastTransitionAt);
  }
  return { ...deployed, since };
}

function describeMissing(
  type: string,
  place: string | undefined,
  condition: Condition | undefined,
): string {
  const where = place ? ` in ${place}` : '';
  const isHealth = type === 'Healthy';
  if (!condition) {
    return `Waiting for the next ${
      isHealth ? 'health check' : `${type} report`
    }${where}.`;
  }
  const { status } = condition;
  const why = parenthetical(condition.message ?? condition.reason);
  if (!isHealth) {
    return `${type} is ${status}${where}${why}. Waiting for it to become True.`;
  }
  return status === 'False'
    ? `Unhealthy${where}${why}. Waiting for it to recover.`
    : `Not healthy yet${where}${why}.`;
}

function later(a: string, b: string): string {
  return a > b ? a : b;
}
