import { Condition, ConditionGate } from '../../../model';
import { own } from '../../../lib/own';
import { parenthetical, formatRoundedDuration } from '../../../lib/sentences';
import { toInstant, toMillis } from '../../../lib/time/instant';
import { conditionAt, EXPIRED, expiryOf } from '../../../model/conditionAt';
import { nextStatusChange } from '../nextStatusChange';
import { describeStatus, placeName } from './describeStatus';
import { isAbout } from './isAbout';
import { GateResult, GateContext, GateRule } from '../GateRule';
import {
  compares,
  describeComparison,
} from '../../../document/gates/condition/comparison';

/**
 * Met when the condition has satisfied the comparisons for the required time.
 * Unmet if it was never reported. An expired condition is `Unknown`.
 *
 * Without a `target`, the stage and every target that reports or watches this
 * type must satisfy the comparisons.
 */
export const conditionRule: GateRule<ConditionGate> = {
  class: 'state',
  sameForAllFreight: ({ sameFreight }) => !sameFreight,
  evaluate(gate, context) {
    if (!isInEnvironment(gate, context)) {
      return {
        status: 'Unmet',
        message: `${gate.stage} has no verified version in environment ${gate.environment}.`,
        who: [gate.stage],
      };
    }
    const all = subjects(gate, context);
    const resultAt = (now: number) =>
      worst(
        all.map(({ target, condition }) =>
          evaluateSubject(
            gate,
            { target, condition: condition && conditionAt(condition, now) },
            { ...context, now },
          ),
        ),
      );
    const { until: _later, ...result } = resultAt(context.now);
    const until = nextStatusChange(
      { now: context.now, status: result.status },
      all.flatMap(({ condition }) =>
        condition ? changes(gate, condition, context) : [],
      ),
      now => resultAt(now).status,
    );
    return until === undefined
      ? result
      : { ...result, until: toInstant(until) };
  },
};

function isInEnvironment(
  { stage, environment }: ConditionGate,
  { index }: GateContext,
): boolean {
  return (
    environment === undefined ||
    (index.stage(stage)?.environment === environment &&
      index.snapshot.current.some(entry => {
        const { verifiedIn = {} } = index.freight(entry.freight)?.status ?? {};
        const verified = entry.stage === stage && own(verifiedIn, stage);
        return (
          verified && verified.deployed && verified.environment === environment
        );
      }))
  );
}

/** Times at which the result can change without a new report. */
function changes(
  gate: ConditionGate,
  condition: Condition,
  context: GateContext,
): number[] {
  const expiry = expiryOf(condition);
  return [context.now, expiry].flatMap(instant => [
    instant,
    heldSince(gate, conditionAt(condition, instant), context) + gate.for,
  ]);
}

/** The stage or one of its targets, with its reported condition. */
interface Subject {
  target?: string;
  condition?: Condition;
}

function subjects(gate: ConditionGate, { index }: GateContext): Subject[] {
  const reported = new Map(
    index
      .conditions(gate.stage, gate.type)
      .map(condition => [condition.target, condition]),
  );
  const targets =
    gate.target === undefined
      ? relevantTargets(gate, index.stage(gate.stage), reported)
      : [gate.target];
  return targets.map(target => ({ target, condition: reported.get(target) }));
}

/** Undefined represents the stage itself. */
function relevantTargets(
  gate: ConditionGate,
  stage: ReturnType<GateContext['index']['stage']>,
  reported: ReadonlyMap<string | undefined, Condition>,
): Array<string | undefined> {
  const declared = [undefined, ...(stage?.targets ?? []).map(t => t.name)];
  const watched = new Set(
    stage?.conditions
      .filter(({ type }) => type === gate.type)
      .map(({ target }) => target),
  );
  const found = declared.filter(
    target => watched.has(target) || reported.has(target),
  );
  return found.length > 0 ? found : [undefined];
}

function evaluateSubject(
  gate: ConditionGate,
  { target, condition }: Subject,
  context: GateContext,
): GateResult {
  const place = placeName(gate.stage, target);
  if (!condition) {
    return {
      status: 'Unmet',
      message: `${gate.type} has not been reported for ${place}.`,
      who: [gate.stage],
    };
  }
  const found = baseResult(gate, condition);
  if (
    gate.sameFreight &&
    !isAbout(context.index, condition, context.freight.id)
  ) {
    return {
      ...found,
      status: 'Unmet',
      message: `${gate.type} has not been reported for this version in ${place}.`,
    };
  }
  const failure = comparisonFailure(gate, condition);
  if (failure) {
    return {
      ...found,
      ...failure,
      details: { ...found.details, ...failure.details },
      status: 'Unmet',
      since: condition.lastTransitionAt,
    };
  }
  return heldFor(gate, condition, context);
}

/** The reasons with which a poll says that it has found no status. */
const UNREAD = ['ProbeFailed', 'NoSuchField', 'NotFound', EXPIRED];

/** Undefined if the comparisons are satisfied. */
function comparisonFailure(
  gate: ConditionGate,
  condition: Condition,
): Pick<GateResult, 'message' | 'details'> | undefined {
  const detail = parenthetical(condition.message ?? condition.reason);
  const summary = `${describeStatus(condition)}${detail}`;
  const isUnread =
    condition.status === 'Unknown' &&
    condition.source.startsWith('probe:') &&
    UNREAD.includes(condition.reason ?? '');
  if (isUnread && gate.notEquals !== undefined) {
    return { message: `${summary}. Its source must report a status.` };
  }
  const isObvious =
    gate.type === 'Healthy' &&
    gate.equals === 'True' &&
    condition.status === 'False';
  const expected = isObvious ? '' : ` It must ${describeComparison(gate)}.`;
  try {
    return compares(condition.status, gate)
      ? undefined
      : { message: `${summary}.${expected}` };
  } catch (error) {
    const text = error instanceof Error ? error.message : String(error);
    return {
      message: `${summary}, which cannot be compared: ${text}`,
      details: { error: text },
    };
  }
}

function heldFor(
  gate: ConditionGate,
  condition: Condition,

  context: GateContext,
): GateResult {
  const found = baseResult(gate, condition);
  const since = heldSince(gate, condition, context);
  const until = since + gate.for;

  if (until > context.now) {
    return {
      ...found,
      status: 'Waiting',
      message: `${describeStatus(
        condition,
      )}, but not yet for ${formatRoundedDuration(gate.for)}.`,
      since: toInstant(since),
      until: toInstant(until),
    };
  }
  const held =
    gate.for > 0
      ? ` and has been for at least ${formatRoundedDuration(gate.for)}`
      : '';
  return {
    ...found,
    status: 'Met',
    message: `${describeStatus(condition)}${held}.`,
    since: toInstant(until),
  };
}

/** Epoch milliseconds. */
function heldSince(
  gate: ConditionGate,
  condition: Condition,
  { freight }: GateContext,
): number {
  const since = toMillis(condition.lastTransitionAt);
  // The status before this freight arrived is about other freight.
  const stay = gate.sameFreight
    ? own(freight.status.currentlyIn, gate.stage)
    : undefined;
  return stay ? Math.max(since, toMillis(stay.since)) : since;
}

function baseResult(
  gate: ConditionGate,
  condition: Condition,
): Pick<GateResult, 'details' | 'url' | 'who'> {
  return {
    who: [gate.stage],
    details: { condition: { ...condition } },
    ...(condition.url ? { url: condition.url } : {}),
  };
}

const SEVERITY = { Met: 0, NotEvaluated: 0, Waiting: 1, Unmet: 2 } as const;

/** The result that is furthest from being met, or is met last. */
function worst(results: GateResult[]): GateResult {
  const lateness = ({ until, since }: GateResult) => until ?? since ?? '';
  return results.reduce((a, b) => {
    const order =
      SEVERITY[b.status] - SEVERITY[a.status] ||
      (lateness(b) > lateness(a) ? 1 : -1);
    return order > 0 ? b : a;
  });
}
