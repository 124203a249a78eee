import { hasRunFailed } from '../../execution/lifecycle';
import { hasFailedTask } from '../../execution/lifecycle/tasks';
import { NoUpstreamFailureGate, PipelineSnapshot, StageRun } from '../../model';
import { own } from '../../lib/own';
import { formatList } from '../../lib/sentences';
import { compareText } from '../../lib/time/instant';
import { isNothingNew } from '../isNothingNew';
import {
  findUnrecoveredStages,
  listAllUpstreams,
  listUnreplaced,
  listUpstreams,
  wantsPodsOf,
} from '../objections/upstreamHealth';
import { GateResult, GateContext, GateRule } from './GateRule';

const MET: GateResult = Object.freeze({
  status: 'Met',
  message: 'No upstream failures.',
});

/**
 * Met while the freight's latest run has failed in no direct upstream, even if
 * others have verified it. Waits while a run is repeated, and while an upstream
 * that has the freight has not recovered from bad health. A rollback in any
 * earlier stage, however far upstream, counts as a failure. As a mandatory gate,
 * it counts failures and rollbacks in all stages, and bad health in all earlier ones.
 */
export const noUpstreamFailureRule: GateRule<NoUpstreamFailureGate> = {
  class: 'state',
  evaluate(_gate, context) {
    const direct = listUpstreams(context.stage, context.freight);
    return evaluateIn(context, {
      runs: direct,
      rollbacks: () => listEarlierStages(context),
      health: () => direct,
    });
  },
  mandatory: {
    class: 'state',
    evaluate(_gate, context) {
      const others = otherStages(context);
      return evaluateIn(context, {
        runs: others,
        rollbacks: () => others,
        health: () => listEarlierStages(context),
      });
    },
  },
};

/** The stages in which each kind of problem counts. */
interface CountedStages {
  runs: string[];
  rollbacks(): string[];
  health(): string[];
}

function listEarlierStages({ index, stage, freight }: GateContext): string[] {
  return listAllUpstreams(index, stage, freight);
}

function evaluateIn(
  { index, stage, freight }: GateContext,
  counted: CountedStages,
): GateResult {
  const failed: StageRun[] = [];
  const again: StageRun[] = [];
  for (const upstream of counted.runs) {
    const run = index.newestRun(upstream, freight.id);
    if (!run) {
      continue;
    }
    const isRunning = run.state === 'Progressing';
    if (
      hasRunFailed(run, freight.status) ||
      (isRunning && hasFailedTask(tasksOfRun(index.snapshot, run)))
    ) {
      failed.push(run);
    } else if (isRunning && run.round > 1) {
      again.push(run);
    }
  }
  if (failed.length > 0) {
    return {
      status: 'Unmet',
      message: `Failed in ${formatList(
        namesOf(failed),
      )}. Promote or verify it there again.`,
      since: failed
        .map(({ finishedAt, startedAt }) => finishedAt ?? startedAt)
        .sort(compareText)[0],
      who: namesOf(failed),
      details: { failed: failed.map(detailsOf) },
    };
  }
  const rollbacks = index
    .rollbacks(freight)
    .filter(rollback => counted.rollbacks().includes(rollback.stage));
  if (rollbacks.length > 0) {
    const who = rollbacks.map(rollback => rollback.stage);
    return {
      status: 'Unmet',
      message: `Rolled back in ${formatList(who)}. Promote it there again.`,
      since: rollbacks.map(({ at }) => at).sort(compareText)[0],
      who,
      details: { rolledBack: rollbacks },
    };
  }
  // Do not wait for a stage that has replaced the version, because it can never recover there.
  const unhealthy = findUnrecoveredStages(index, freight).filter(
    name =>
      counted.health().includes(name) &&
      listUnreplaced(index, name).includes(freight.id),
  );
  // This wait has no deadline, so it must not delay a rollback.
  if (unhealthy.length > 0 && !isNothingNew(index, stage, freight)) {
    return {
      status: 'Waiting',
      message: `Unhealthy in ${formatList(unhealthy)}. ${
        unhealthy.every(name => wantsPodsOf(index, name, freight.id))
          ? 'Waiting for a recovery.'
          : 'It was then scaled to zero. Scale it up, or release a fixed version.'
      }`,
      who: unhealthy,
    };
  }
  return again.length > 0
    ? {
        status: 'Waiting',
        message: `Waiting for tasks to rerun in ${formatList(namesOf(again))}.`,
        who: namesOf(again),
        details: { again: again.map(detailsOf) },
      }
    : MET;
}

/**
 * Lists every other stage that has had the freight, even if it has been renamed or removed. If
 * the freight has failed in two stages with this gate, each would block the other's retry
 * forever. A retry therefore ignores other stages with this gate, unless they are upstream.
 */
function otherStages(context: GateContext): string[] {
  const { index, stage, freight } = context;
  const { mandatoryGates } = index.snapshot;
  const tried = new Set([
    ...index.stagesWithRuns(),
    ...index.rollbacks(freight).map(rollback => rollback.stage),
  ]);
  const ownRun = index.newestRun(stage.name, freight.id);
  const isRetry =
    (ownRun !== undefined && hasRunFailed(ownRun, freight.status)) ||
    index.rollbacks(freight).some(rollback => rollback.stage === stage.name);
  const isPeer = (name: string) =>
    !listAllUpstreams(index, stage, freight).includes(name) &&
    own(mandatoryGates, name)?.some(
      ({ gate }) => gate.kind === 'noUpstreamFailure',
    );
  return [...tried].filter(
    name => name !== stage.name && !(isRetry && isPeer(name)),
  );
}

/** The tasks of the run's current round. */
function tasksOfRun({ tasks }: PipelineSnapshot, { id, round }: StageRun) {
  return tasks.filter(task => task.runId === id && task.round === round);
}

function namesOf(runs: readonly StageRun[]): string[] {
  return runs.map(({ stage }) => stage);
}

function detailsOf({ id, stage, message }: StageRun) {
  return { stage, run: id, message };
}
