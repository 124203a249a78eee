import {
  EXTERNAL_CHECK_TYPES,
  renderKnown,
  knownValues,
  PipelineSnapshot,
  canonicalJson,
  allReports,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  Condition,
  ConditionWatch,
  Stage,
  TargetReport,
  TargetState,
} from '@promotions/backstage-plugin-promotions-common';
import { withHealthChecks } from '../state/stays';

/** Removes what only a stage with promotions can have: pauses, outside changes and drift. */
export function withoutPromotionState<S extends PipelineSnapshot>(
  snapshot: S,
  { name }: Stage,
): S {
  const { holds, desiredStates, targets, conditions } = snapshot;
  const isHere = ({ stage }: { stage: string }) => stage === name;
  const isDriftCondition = (it: Condition) =>
    isHere(it) && it.type === 'Drifted';
  const hasDrifted = (it: TargetState) =>
    isHere(it) && allReports(it).some(isDrift);
  if (
    !holds.some(isHere) &&
    !desiredStates.some(it => isHere(it) && it.change) &&
    !targets.some(hasDrifted) &&
    !conditions.some(isDriftCondition)
  ) {
    return snapshot;
  }
  return {
    ...snapshot,
    holds: holds.filter(it => !isHere(it)),
    desiredStates: desiredStates.map(it =>
      isHere(it) ? { ...it, change: undefined } : it,
    ),
    targets: targets.map(it =>
      hasDrifted(it)
        ? {
            ...withoutExpectation(it),
            reports: it.reports?.map(withoutExpectation),
          }
        : it,
    ),
    conditions: conditions.filter(it => !isDriftCondition(it)),
  };
}

/** Without freight, `drift` only says that the revision is unknown. */
function isDrift({ drift, freight, expected }: TargetReport): boolean {
  return expected !== undefined || (drift && freight !== undefined);
}

function withoutExpectation<Report extends TargetReport>(
  report: Report,
): Report {
  const drift = report.drift && report.freight === undefined;
  return { ...report, drift, expected: undefined };
}

/**
 * Sets the health checks of the current freight to those that watch the external stage's
 * objects. They replace the checks of an earlier promotion, which expect that promotion's
 * revision. If the stage stops being external, they stay until a promotion registers its own.
 */
export function withStageChecks<S extends PipelineSnapshot>(
  snapshot: S,
  stage: Stage,
): S {
  const checks = listChecks(snapshot, stage);
  const outdated = snapshot.current.filter(
    ({ stage: name, healthChecks = [] }) =>
      name === stage.name &&
      canonicalJson(healthChecks.filter(isStageCheck)) !==
        canonicalJson(checks),
  );
  return outdated.reduce((next, entry) => {
    const { healthChecks = [] } = entry;
    const kept = healthChecks.filter(it => !isStageCheck(it));
    return withHealthChecks(next, entry, [...kept, ...checks]);
  }, snapshot);
}

/** Tasks can register other checks, such as that of a pull request. */
function isStageCheck({ uses }: ConditionWatch): boolean {
  return Object.hasOwn(EXTERNAL_CHECK_TYPES, uses);
}

function listChecks(snapshot: PipelineSnapshot, stage: Stage) {
  const { pipelineId: id, pipeline, entityRef, entity } = snapshot;
  const known = knownValues(stage, { ...pipeline, id, entityRef }, entity);
  return stage.conditions
    .filter(({ type }) => Object.values(EXTERNAL_CHECK_TYPES).includes(type))
    .map((watch): ConditionWatch => {
      const target = stage.targets.find(({ name }) => name === watch.target);
      const config = renderKnown(watch.config, {
        ...known,
        ...(target && { target }),
      }) as ConditionWatch['config'];
      return { ...watch, config, blocking: true };
    });
}
