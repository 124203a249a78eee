import { upstreamsOf } from '../../availability/upstreams';
import { hasRunFailed } from '../../lifecycle';
import { hasFailure } from '../../lifecycle/tasks';
import {
  NoUpstreamFailureGate,
  PipelineSnapshot,
  Stage,
  StageRun,
} from '../../model';
import { own } from '../../support/own';
import { listed } from '../../support/sentences';
import { compareText } from '../../time/instant';
import { GateAnswer, GateQuestion, GateRule } from '../GateRule';

const MET: GateAnswer = Object.freeze({
  status: 'Met',
  message: 'No upstream failures.',
});

/**
 * Met while the freight's latest run has failed in no direct upstream, even if
 * others have verified it. Waits while a run is repeated. A rollback in any
 * earlier stage, however far upstream, counts as a failure. As a mandatory
 * gate, it counts all stages.
 */
export const noUpstreamFailureRule: GateRule<NoUpstreamFailureGate> = {
  class: 'state',
  evaluate: (_gate, question) =>
    evaluateIn(
      question,
      upstreamNames(question.stage, question.freight.origin),
      () => allUpstreams(question),
    ),
  mandatory: {
    class: 'state',
    evaluate(_gate, question) {
      const stages = otherStages(question);
      return evaluateIn(question, stages, () => stages);
    },
  },
};

/**
 * @param upstreams - the stages in which a failed run counts
 * @param earlier - the stages in which a rollback counts
 */
function evaluateIn(
  { index, freight }: GateQuestion,
  upstreams: string[],
  earlier: () => string[],
): GateAnswer {
  const failed: StageRun[] = [];
  const again: StageRun[] = [];
  for (const upstream of upstreams) {
    const run = index.newestRun(upstream, freight.id);
    if (!run) {
      continue;
    }
    const isUnderWay = run.state === 'Progressing';
    if (
      hasRunFailed(run, freight.status) ||
      (isUnderWay && hasFailure(tasksOfRun(index.snapshot, run)))
    ) {
      failed.push(run);
    } else if (isUnderWay && run.round > 1) {
      again.push(run);
    }
  }
  if (failed.length > 0) {
    return {
      status: 'Unmet',
      message: `Failed in ${listed(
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
    .filter(rollback => earlier().includes(rollback.stage));
  if (rollbacks.length > 0) {
    const who = rollbacks.map(rollback => rollback.stage);
    return {
      status: 'Unmet',
      message: `Rolled back in ${listed(who)}. Promote it there again.`,
      since: rollbacks.map(({ at }) => at).sort(compareText)[0],
      who,
      details: { rolledBack: rollbacks },
    };
  }
  return again.length > 0
    ? {
        status: 'Waiting',
        message: `Waiting for tasks to rerun in ${listed(namesOf(again))}.`,
        who: namesOf(again),
        details: { again: again.map(detailsOf) },
      }
    : MET;
}

function upstreamNames(stage: Stage | undefined, origin: string): string[] {
  return (stage?.freight ?? [])
    .filter(request => request.origin === origin)
    .flatMap(request => upstreamsOf(request).stages);
}

function allUpstreams({ index, stage, freight }: GateQuestion): string[] {
  const earlier = new Set(upstreamNames(stage, freight.origin));
  // A set also visits the entries that are added during the loop.
  for (const name of earlier) {
    upstreamNames(index.stage(name), freight.origin).forEach(further =>
      earlier.add(further),
    );
  }
  return [...earlier];
}

/**
 * Every other stage that has had the freight, even if it has been renamed or
 * removed. Two failed stages with this gate would block each other forever, so
 * they may retry.
 */
function otherStages(question: GateQuestion): string[] {
  const { index, stage, freight } = question;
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
    !allUpstreams(question).includes(name) &&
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
