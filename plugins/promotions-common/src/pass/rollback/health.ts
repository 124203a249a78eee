import {
  driftOf,
  reportAbout,
  runningOn,
  targetStatesOf,
} from '../../execution/lifecycle/targetReports';
import { setNameIn } from '../../versions/name';
import { currentSets } from '../../versions/sets';
import {
  hasPassed,
  healthConditions,
  OTHER_CHANGE,
} from '../../execution/lifecycle';
import {
  Condition,
  CurrentFreight,
  PipelineSnapshot,
  Stage,
  TargetState,
} from '../../model';
import { parenthetical, sentence } from '../../lib/sentences';
import { compareInstants, toMillis } from '../../lib/time/instant';
import { isRunOf } from '../../execution/lifecycle/isRunOf';
import { interruptedPromotions, lastSuccessAt, touches } from './history';
import type { RollbackIncident } from './incidents';

/** Explains that the condition is no evidence against the version, if so. */
export function otherChange({ status, reason }: Condition): string | undefined {
  return status === 'False' && reason === OTHER_CHANGE
    ? 'The cause may be a change that this pipeline did not make.'
    : undefined;
}

/** A polled condition must be observed again: one sample shows no duration. */
export function isObservedSince(condition: Condition, atMs: number): boolean {
  return (
    !/^(probe|step):/.test(condition.source) ||
    toMillis(condition.observedAt) >= atMs
  );
}

/**
 * Finds a health condition that is `False` for freight that has arrived. Prefers
 * one that is certainly about that freight, then the one that has lasted longest.
 */
export function healthFailure(
  snapshot: PipelineSnapshot,
  stage: Stage,
): RollbackIncident | undefined {
  const sets = currentSets(snapshot.current, stage).sort(([a], [b]) =>
    compareInstants(b.since, a.since),
  );
  const [worst] = healthConditions(snapshot, stage)
    .filter(({ status }) => status === 'False')
    .flatMap(condition => {
      const entries = sets.find(set =>
        set.some(entry => isAbout(snapshot, stage, entry, condition)),
      );
      return entries ? incidentOf(snapshot, stage, entries, condition) : [];
    })
    .sort(
      (a, b) =>
        Number(a.doubt !== undefined) - Number(b.doubt !== undefined) ||
        compareInstants(a.evidence.since, b.evidence.since),
    );
  return worst;
}

/**
 * Whether the result is about the entry's freight, or about freight that an
 * interrupted promotion left in its place. A result that names no version is
 * attributed to the latest change.
 */
function isAbout(
  snapshot: PipelineSnapshot,
  stage: Stage,
  entry: CurrentFreight,
  { freight = entry.freight }: Condition,
): boolean {
  return (
    freight === entry.freight ||
    interruptedPromotions(snapshot, stage).some(
      promotion =>
        promotion.freight.includes(freight) &&
        touches(snapshot, promotion, entry),
    )
  );
}

function incidentOf(
  snapshot: PipelineSnapshot,
  stage: Stage,
  entries: CurrentFreight[],
  condition: Condition,
): RollbackIncident[] {
  const [entry] = entries;
  const run = snapshot.runs.find(each => isRunOf(each, entry));
  if (!run || run.state === 'Superseded') {
    return [];
  }
  const targets = targetStatesOf(stage, snapshot.targets).filter(
    state => (condition.target ?? state.target) === state.target,
  );
  const arrival = hasPassed(run.deploy)
    ? entry.since
    : arrivedAt(stage, targets, condition.freight ?? entry.freight, condition);
  if (arrival === undefined) {
    return [];
  }
  const from = entries.map(({ freight }) => freight);
  const { type, target, freight = entry.freight } = condition;
  const name = setNameIn(snapshot, from.includes(freight) ? from : [freight]);
  const place = target ? `${stage.name}/${target}` : stage.name;
  const detail =
    condition.message || `${type} is False${parenthetical(condition.reason)}`;
  const message = `${name} is unhealthy in ${place}: ${sentence(detail)}`;
  const since = failingSince(snapshot, stage, condition, [
    entry.since,
    arrival,
  ]);
  const doubt = hasPassed(run.deploy)
    ? otherChange(condition) ?? whyInDoubt(targets, entry)
    : 'It has not been healthy since it was deployed, and may still be starting.';
  return [
    {
      entries,
      from,
      evidence: { cause: 'health', since, message, runId: run.id, condition },
      ...(doubt !== undefined && { doubt }),
      releasedAt: run.finishedAt ?? arrival,
    },
  ];
}

/**
 * When freight that has never been healthy arrived on the condition's targets.
 * Undefined until it has, and until the condition is observed after that.
 */
function arrivedAt(
  { requiredTargets }: Stage,
  targets: TargetState[],
  freight: string,
  { target, observedAt }: Condition,
): string | undefined {
  const arrivals = targets
    .flatMap(state => reportAbout(state, freight) ?? [])
    .filter(({ phase }) => phase === 'Succeeded')
    .map(({ receivedAt }) => receivedAt)
    .sort(compareInstants);
  const at: string | undefined = arrivals[target ? 0 : requiredTargets - 1];
  return at && compareInstants(observedAt, at) >= 0 ? at : undefined;
}

/** Time during which something else ran does not count against the freight. */
function failingSince(
  snapshot: PipelineSnapshot,
  stage: Stage,
  condition: Condition,
  notBefore: string[],
): string {
  // `Drifted` is written whenever a target reports another version.
  const versionChanges = snapshot.conditions
    .filter(each => each.stage === stage.name && each.type === 'Drifted')
    .filter(({ target }) => (condition.target ?? target) === target)
    .map(({ observedAt }) => observedAt);
  return [...versionChanges, ...notBefore, lastSuccessAt(snapshot, stage) ?? '']
    .filter(Boolean)
    .reduce(
      (latest, at) => (compareInstants(at, latest) > 0 ? at : latest),
      condition.lastTransitionAt,
    );
}

/** Explains that a condition of these targets may describe another version. */
function whyInDoubt(
  targets: TargetState[],
  { freight, origin }: CurrentFreight,
): string | undefined {
  const drifted = targets.find(driftOf);
  if (drifted) {
    const { revision } = driftOf(drifted) ?? drifted;
    return `${drifted.target} reports ${revision}, so the cause may be another version.`;
  }
  const behind = targets.find(state => runningOn(state, origin) !== freight);
  return (
    behind &&
    `${behind.target} has not deployed this version, so the cause may be another one.`
  );
}
