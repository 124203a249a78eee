import { Override, PipelineSnapshot, Requirement, Stage } from '../../model';
import { GateContext } from '../gates/GateRule';
import { changesSince, isStale } from '../releasePlan/binding';
import { instantName, personName, sentence } from '../../lib/sentences';
import { toInstant, toMillis } from '../../lib/time/instant';
import { StageGate, stageGates } from './stageGates';

/** Whether the override is unexpired and matches the gate's fingerprint. */
function appliesTo(
  override: Override,
  gate: Pick<StageGate, 'id' | 'fingerprint'>,
  now: number,
): boolean {
  return (
    override.gate === gate.id &&
    toMillis(override.expiresAt) > now &&
    override.fingerprint === gate.fingerprint
  );
}

/**
 * Returns the overrides that apply to the stage now, even for gates that are
 * met without them. Given a full snapshot, it omits stale ones.
 */
export function overridesInForce(
  snapshot:
    | PipelineSnapshot
    | Pick<PipelineSnapshot, 'mandatoryGates' | 'freezes' | 'overrides'>,
  stage: Stage,
  now: Date,
): Override[] {
  const here = snapshot.overrides.filter(each => each.stage === stage.name);
  if (here.length === 0) {
    return here;
  }
  const gates = new Map(
    stageGates(snapshot, stage).map(gate => [gate.id, gate]),
  );
  return here.filter(override => {
    const gate = gates.get(override.gate);
    return (
      gate !== undefined &&
      appliesTo(override, gate, now.getTime()) &&
      !('pipeline' in snapshot && isStale(snapshot, override))
    );
  });
}

/** Adds the stale overrides that would otherwise apply to an open requirement. */
export function withStaleOverrides(
  requirement: Requirement,
  gate: Pick<StageGate, 'id' | 'fingerprint'>,
  stale: readonly Override[],
  { index, stage, freight, now }: GateContext,
): Requirement {
  const { status, message } = requirement;
  const found = stale.filter(override => appliesTo(override, gate, now));
  if (found.length === 0 || (status !== 'Waiting' && status !== 'Unmet')) {
    return requirement;
  }
  return {
    ...requirement,
    message: `${message} The override is stale: the plan has changed.`,
    staleOverrides: found.map(override => ({
      ...override,
      changes: changesSince(index.snapshot, stage, freight, override.plan),
    })),
  };
}

/** The override that applies to a gate now. The longest-lasting one wins. */
export function overrideOf(
  overrides: readonly Override[],
  gate: Pick<StageGate, 'id' | 'fingerprint'>,
  now: number,
): Override | undefined {
  return overrides
    .filter(override => appliesTo(override, gate, now))
    .reduce<Override | undefined>(
      (longest, each) =>
        longest && !lastsLonger(each, longest) ? longest : each,
      undefined,
    );
}

function lastsLonger(a: Override, b: Override): boolean {
  const longer = toMillis(a.expiresAt) - toMillis(b.expiresAt);
  return longer > 0 || (longer === 0 && a.id > b.id);
}

/**
 * Limits the search for when a gate is met without its override. In practice a
 * gate changes only a few times.
 */
const MAX_CHANGES = 1_000;

/**
 * Marks a requirement as overridden, until the override expires or the gate is
 * met without it.
 *
 * @param unmet - The requirement without the override.
 * @param requirementAt - Evaluates that requirement at another time.
 */
export function overridden(
  unmet: Requirement,
  override: Override,
  requirementAt: (instant: number) => Requirement,
): Requirement {
  let until = toMillis(override.expiresAt);
  let next = unmet;
  for (let change = 0; change < MAX_CHANGES; change++) {
    if (next.until === undefined || toMillis(next.until) >= until) {
      break;
    }
    const instant = toMillis(next.until);
    next = requirementAt(instant);
    if (next.status === 'Met') {
      until = instant;
    }
  }
  return {
    ...unmet,
    status: 'Overridden',
    message: `Overridden by ${personName(override.by)} ${
      override.promotionId
        ? 'for this promotion'
        : `until ${instantName(override.expiresAt)}`
    }: ${sentence(override.reason)} Without the override: ${unmet.message}`,
    since: override.at,
    until: toInstant(until),
    override: { ...override },
  };
}
