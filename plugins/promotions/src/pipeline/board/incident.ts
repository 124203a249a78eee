import {
  BoardStage,
  Promotion,
} from '@promotions/backstage-plugin-promotions-common';
import {
  findingsOf,
  isAtRest,
  isRollbackPromotion,
  KnownFinding,
} from '@promotions/backstage-plugin-promotions-common/engine';
import {
  ButtonAction,
  buttonActions,
  hasKind,
  promotionOf,
} from '../../model/findings';

/** Whether something is wrong with what the stage runs or is releasing. */
export function hasIncident(stage: BoardStage): boolean {
  return findingsOf(stage).some(it => isUrgent(it) && !leavesStageIntact(it));
}

/** A warning that needs nobody yet may pass, unless a health check already fails. */
function isUrgent({ kind, tone, needs }: KnownFinding): boolean {
  return tone === 'warning'
    ? needs !== 'nobody' || kind === 'notHealthyYet'
    : tone === 'danger';
}

/** After these, the stage runs a good version, and the next one is the way on. */
function leavesStageIntact(finding: KnownFinding): boolean {
  return (
    hasKind(finding, 'promotionFailed', 'rolledBack') ||
    finding.cause.origin !== undefined
  );
}

/** In an incident, the menu and the panel have the buttons of further findings. */
export function cardButtons(stage: BoardStage) {
  const all = buttonActions(stage);
  const kinds = findingsOf(stage)[0].actions.map(({ kind }) => kind);
  // Restore is never offered without its alternative.
  const isOfFirst = ({ kind }: ButtonAction) =>
    kinds.includes(kind) || (kind === 'keep' && kinds.includes('restore'));
  return hasIncident(stage) ? all.filter(isOfFirst) : all;
}

/** A detail adds nothing to its explanation, but a pause outlasts it. */
function isImplied({ kind, detailOf }: KnownFinding): boolean {
  return detailOf !== undefined && kind !== 'paused';
}

/** Selects what the card of an incident shows besides its first finding. */
export function incidentParts(stage: BoardStage) {
  const [first, ...others] = findingsOf(stage);
  const isRemedy = (request: Promotion) =>
    isRollbackPromotion(request) ||
    first.promotionId === request.id ||
    first.actions.some(it => it.freight.includes(request.freight[0]));
  const requests = stage.queue.filter(isRemedy);
  const promotion = [first, ...others].find(it => promotionOf(stage, it));
  const hasPromotion =
    promotion === first || promotion?.promotionId === stage.promotion?.id;
  const hasOwnPart = (it: KnownFinding) =>
    (hasPromotion && it === promotion) ||
    (hasKind(it, 'promoting') && !it.runId) ||
    requests.some(({ id }) => id === it.promotionId) ||
    (hasKind(it, 'needsApproval') &&
      stage.asks?.some(({ freight }) => freight === it.freight[0]));
  return {
    /** The requests that can end the incident. */
    requests,
    /** Whether to show the running promotion, or the one that is the incident. */
    hasPromotion,
    /** The findings that get one line each. */
    further: others.filter(
      it => !isAtRest(it) && !isImplied(it) && !hasOwnPart(it),
    ),
  };
}
