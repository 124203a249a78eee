import {
  writeOn,
  findHold,
  hasAutoPromotion,
  snapshotIndex,
  isReplacedOutside,
  whyBehindGit,
  whyProtected,
  mainOrigins,
  originName,
  ENGINE_ACTOR,
  PipelineSnapshot,
  takesPromotions,
  hasReturned,
  isRollbackPromotion,
  own,
  compareInstants,
  reportExpecting,
  desiredStatesOf,
  targetStatesOf,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  CurrentFreight,
  Hold,
  Promotion,
  RollbackMark,
  Stage,
} from '@promotions/backstage-plugin-promotions-common';
import { hasPromotionEnded } from './state/work';
import { noChanges, PassChanges } from './changes';
import { PassContext } from './context';
import { stopPromotion } from './stopPromotion';

/**
 * Reacts to changes that were made outside Promotions: pauses automation, stops
 * the automatic promotions that have not written yet, and starts a new run for
 * a version that was taken out and is back.
 */
export function planOutsideChanges(context: PassContext): PassChanges {
  const changes = noChanges();
  const { snapshot, now } = context;
  for (const stage of snapshot.pipeline.stages.filter(takesPromotions)) {
    pause(context, stage, changes);
    for (const promotion of snapshotIndex(snapshot).promotions(stage.name)) {
      const message = whyStopped(snapshot, stage, promotion);
      if (message !== undefined) {
        const ending = { abortRequestedBy: ENGINE_ACTOR, message };
        stopPromotion(context, changes, promotion, ending, 'was stopped');
      }
    }
    changes.entered.push(
      ...snapshot.current
        .filter(entry => entry.stage === stage.name && isBack(context, entry))
        .map(entry => ({ ...entry, since: now.toISOString(), again: true })),
    );
  }
  return changes;
}

function pause(
  { snapshot, now }: PassContext,
  stage: Stage,
  changes: PassChanges,
) {
  const reason = hasAutoPromotion(snapshot, stage)
    ? whyProtected(snapshot, stage)
    : undefined;
  const at = now.toISOString();
  for (const origin of reason ? mainOrigins(stage.freight) : []) {
    if (!findHold(snapshot, stage.name, origin)) {
      const hold: Hold = {
        stage: stage.name,
        origin,
        by: ENGINE_ACTOR,
        at,
        reason,
        cause: 'outsideChange',
      };
      changes.holdsSet.push(hold);
      changes.timeline.push({
        at,
        actor: ENGINE_ACTOR,
        stage: stage.name,
        kind: 'hold.set',
        message: `Automation is paused for ${originName(origin)} in ${
          stage.name
        }. ${reason}`,
        data: { ...hold },
      });
    }
  }
}

function whyStopped(
  snapshot: PipelineSnapshot,
  stage: Stage,
  promotion: Promotion,
): string | undefined {
  if (
    promotion.trigger !== 'policy' ||
    promotion.abortRequestedBy !== undefined ||
    hasPromotionEnded(promotion)
  ) {
    return undefined;
  }
  const states = desiredStatesOf(snapshot, stage.name);
  // Without version fields, nothing shows whether its steps have had an effect.
  if (states.length === 0) {
    return undefined;
  }
  const unwritten = states.filter(state => {
    const published = snapshot.left?.filter(
      it => it.promotionId === promotion.id && it.target === state.target,
    );
    return !writeOn(state, [{ left: published }]);
  });
  if (unwritten.length < states.length) {
    // The promotion has already written to some targets. Stop it only if it would
    // overwrite an outside change in one of the others.
    return whyProtected({ ...snapshot, desiredStates: unwritten }, stage);
  }
  const index = snapshotIndex(snapshot);
  const members = isRollbackPromotion(promotion)
    ? []
    : promotion.freight.flatMap(id => index.freight(id) ?? []);
  return (
    whyProtected(snapshot, stage) ??
    members.map(each => whyBehindGit(snapshot, stage, each)).find(Boolean)
  );
}

/**
 * Whether a version that was rolled back is in place again, and so needs a new
 * run. Verification in that run removes the rollback mark.
 */
function isBack({ snapshot, now }: PassContext, entry: CurrentFreight) {
  const { stage, freight: id } = entry;
  const index = snapshotIndex(snapshot);
  const status = index.freight(id)?.status;
  const mark = own(status?.rolledBackFrom ?? {}, stage);
  return (
    status !== undefined &&
    mark !== undefined &&
    compareInstants(now.toISOString(), mark.at) > 0 &&
    !hasReturned(status, stage) &&
    !isReplacedOutside(snapshot, entry) &&
    isRestored(snapshot, entry, mark) &&
    !index.promotions(stage).some(({ phase }) => phase === 'Running')
  );
}

/** A rollback is undone by a promotion, or where it was made: in git or on the targets. */
function isRestored(
  snapshot: PipelineSnapshot,
  { stage, freight: id }: CurrentFreight,
  mark: RollbackMark,
): boolean {
  const states = desiredStatesOf(snapshot, stage);
  if (states.some(({ change }) => change?.ineffective?.freight === id)) {
    return false;
  }
  if (mark.kind === 'git') {
    return states.some(state => state.freight.includes(id));
  }
  const index = snapshotIndex(snapshot);
  const isPromotedAgain = index
    .promotions(stage)
    .some(
      ({ phase, freight, finishedAt = mark.at }) =>
        phase === 'Succeeded' &&
        freight.includes(id) &&
        compareInstants(finishedAt, mark.at) > 0,
    );
  return (
    isPromotedAgain ||
    (mark.kind === 'cluster' &&
      !targetStatesOf(index.stage(stage)!, snapshot.targets).some(it =>
        reportExpecting(it, id),
      ))
  );
}
