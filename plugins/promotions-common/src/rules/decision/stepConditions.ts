import {
  compares,
  Comparisons,
} from '../../document/gates/condition/comparison';
import { conditionAt } from '../../model/conditionAt';
import { expectedWaitOf } from '../../model/expectedWait';
import { describeStatus } from '../gates/condition/describeStatus';
import { isAbout } from '../gates/condition/isAbout';
import { conditionRule } from '../gates/condition/rule';
import {
  Condition,
  ConditionGate,
  FreightWithStatus,
  PipelineSnapshot,
  Stage,
  StepRecord,
} from '../../model';
import { parenthetical } from '../../lib/sentences';
import { toMillis } from '../../lib/time/instant';
import { SnapshotIndex } from '../lookup/SnapshotIndex';

/** The condition that a step waits for. */
export interface StepConditionQuery {
  /** The condition, expressed as a gate. */
  gate: ConditionGate;
  /** Fails the wait if any matching condition satisfies these comparisons. */
  failWhen?: Comparisons;
  /** ISO 8601. Earlier observations are ignored. */
  observedSince?: string;
  /** ID of the freight. */
  freight: string;
}

export interface StepConditionResult {
  status: 'Met' | 'Waiting' | 'Failed';
  /** Human-readable explanation. */
  message: string;
  /** ISO 8601 time at which the result changes without a new report. */
  until?: string;
  /** The reported condition behind the result, if any. */
  condition?: Condition;
  /** Set if the wait is expected. */
  waitingFor?: StepRecord['waitingFor'];
}

/** Evaluates a step's condition like a condition gate. */
export function evaluateStepCondition(
  snapshot: PipelineSnapshot,
  query: StepConditionQuery,
  now: Date,
): StepConditionResult {
  const { gate, freight, observedSince } = query;
  const index = new SnapshotIndex({
    ...snapshot,
    conditions: snapshot.conditions.filter(
      ({ observedAt }) =>
        observedSince === undefined ||
        toMillis(observedAt) >= toMillis(observedSince),
    ),
  });
  const failed = failure(index, query, now);
  if (failed) {
    return failed;
  }
  const { status, message, until, details } = conditionRule.evaluate(gate, {
    index,
    stage: index.stage(gate.stage) ?? ({ name: gate.stage } as Stage),
    freight: index.freight(freight) ?? unknownFreight(freight),
    now: now.getTime(),
    id: gate.name,
    availableFrom: 0,
    requestedBy: undefined,
  });
  const condition = details?.condition as Condition | undefined;
  const waitingFor =
    status === 'Waiting' ? 'time' : expectedWaitOf(condition?.reason);
  return {
    status: status === 'Met' ? 'Met' : 'Waiting',
    message,
    ...(until !== undefined && { until }),
    ...(condition && { condition }),
    ...(status !== 'Met' && waitingFor && { waitingFor }),
  };
}

/**
 * Placeholder for freight that is too old for the snapshot, and so in no stage.
 */
function unknownFreight(id: string): FreightWithStatus {
  return {
    id,
    origin: '',
    alias: '',
    artifacts: [],
    metadata: {},
    labels: {},
    createdAt: '',
    createdBy: '',
    status: { currentlyIn: {}, verifiedIn: {}, clearedFor: {}, rejections: [] },
  };
}

/** One failing condition of the stage or any of its targets is enough. */
function failure(
  index: SnapshotIndex,
  { gate, failWhen, freight }: StepConditionQuery,
  now: Date,
): StepConditionResult | undefined {
  if (!failWhen) {
    return undefined;
  }
  const found = index
    .conditions(gate.stage, gate.type)
    .filter(
      condition =>
        (gate.target === undefined || condition.target === gate.target) &&
        (!gate.sameFreight || isAbout(index, condition, freight)),
    )
    .map(condition => conditionAt(condition, now.getTime()))
    .find(({ status }) => compares(status, failWhen));
  return (
    found && {
      status: 'Failed',
      message: `${describeStatus(found)}${parenthetical(
        found.message ?? found.reason,
      )}.`,
      condition: found,
    }
  );
}
