import {
  declaredChecks,
  knownValues,
  isRunOf,
  PipelineSnapshot,
  taskSteps,
  isEndedCheck,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  ConditionWatch,
  CurrentFreight,
} from '@promotions/backstage-plugin-promotions-common';
import { withHealthChecks } from './stays';

/**
 * Points the health checks that a promotion registered to the objects that the
 * document names now, as after an Application was renamed.
 */
export function followHealthChecks<S extends PipelineSnapshot>(snapshot: S): S {
  return snapshot.current.reduce((next, entry) => {
    const { healthChecks = [] } = entry;
    const moves = movedChecks(snapshot, entry);
    if (moves.size === 0) {
      return next;
    }
    const checks = healthChecks.map(check => moves.get(check) ?? check);
    return withHealthChecks(next, entry, checks);
  }, snapshot);
}

/**
 * Deletes the last results of health checks that no longer run. Otherwise they
 * would expire, which would be recorded as a loss of health.
 */
export function dropEndedChecks<S extends PipelineSnapshot>(snapshot: S): S {
  const conditions = snapshot.conditions.filter(it => {
    const stage = snapshot.pipeline.stages.find(
      ({ name }) => name === it.stage,
    );
    return !stage || !isEndedCheck(it, stage, snapshot);
  });
  return conditions.length < snapshot.conditions.length
    ? { ...snapshot, conditions }
    : snapshot;
}

function movedChecks(snapshot: PipelineSnapshot, entry: CurrentFreight) {
  const { pipelineId: id, pipeline, entityRef, entity, runs } = snapshot;
  const moves = new Map<ConditionWatch, ConditionWatch>();
  const registered = entry.healthChecks?.filter(it => it.blocking) ?? [];
  const stage = pipeline.stages.find(({ name }) => name === entry.stage);
  // Move the checks only after the run has succeeded. Before that, the health of the newly
  // named object could verify a release that it never received, or hide the release's
  // failure.
  const isVerified = runs.every(
    run => !isRunOf(run, entry) || run.state === 'Succeeded',
  );
  // Never move the checks of an external stage or deployment, because no
  // promotion has checked who owns the object.
  if (
    !stage ||
    stage.external ||
    entry.external ||
    registered.length === 0 ||
    !isVerified
  ) {
    return moves;
  }
  const known = knownValues(stage, { ...pipeline, id, entityRef }, entity);
  // Tasks register health checks too.
  const steps = [...stage.promotion.steps, ...taskSteps(stage)];
  const whole = { ...stage, promotion: { ...stage.promotion, steps } };
  const declared = (declaredChecks(whole, known) ?? []).map(it => it.watch);
  const without = (all: ConditionWatch[], others: ConditionWatch[]) =>
    all.filter(({ type }) => !others.some(it => it.type === type));
  const added = without(declared, registered);
  for (const check of without(registered, declared)) {
    const index = added.findIndex(
      ({ uses, target = check.target, config }) =>
        uses === check.uses &&
        target === check.target &&
        config.kind === check.config.kind,
    );
    const isFailing = snapshot.conditions.some(
      it =>
        it.stage === stage.name &&
        it.type === check.type &&
        it.status === 'False',
    );
    if (index >= 0 && !isFailing) {
      const [{ type, config }] = added.splice(index, 1);
      const promoted = { ...(check.config.promoted as object), isMoved: true };
      const { selector: _replaced, ...rest } = check.config;
      moves.set(check, {
        ...check,
        type,
        config: { ...rest, ...config, promoted },
      });
    }
  }
  return moves;
}
